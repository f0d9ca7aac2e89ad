"""The password of Redis on the hosts of `simpul init`."""

import re

from tests.hosts.containers import Container


def current_password(host: Container) -> str:
    return str(re.findall(r"REDISCLI_AUTH=(\S+)", host.run("cat /usr/local/bin/simpul-redis-cli"))[0])


def accepted_passwords(host: Container, *passwords: str) -> list[str]:
    """An empty password stands for a client that does not authenticate."""
    redis_cli = f"redis-cli --tls --cacert /etc/simpul/ca.pem -h {host.address}"
    logins = {password: f"REDISCLI_AUTH={password}" if password else "" for password in passwords}
    return [password for password in passwords if host.run(f"{logins[password]} {redis_cli} ping") == "PONG\n"]
