"""The manual's steps that change the password of Redis, on the hosts of `simpul init`."""

import re

from tests.hosts.containers import Container
from tests.hosts.site import Site, blocks

REDIS_PORT, SENTINEL_PORT = 6379, 26379
_CONF = "/var/lib/simpul-redis/redis.conf"
_DEFINE_SERVER = blocks("redis-settings.md", "Change a setting")[0]
_STEPS = blocks("redis-settings.md", "Change the password")
ADD_NEW, SET_MASTERAUTH, REMOVE_OLD, PRINT_USER, PRINT_ACL_FILE, REMOVE_OLD_FROM_SENTINEL = _STEPS


def current_password(host: Container) -> str:
    return str(re.findall(r"REDISCLI_AUTH=(\S+)", host.run("cat /usr/local/bin/simpul-redis-cli"))[0])


def accepted_passwords(host: Container, port: int, *passwords: str) -> list[str]:
    """An empty password stands for a client that does not authenticate."""
    redis_cli = f"redis-cli --tls --cacert /etc/simpul/ca.pem -h {host.address} -p {port}"
    logins = {password: f"REDISCLI_AUTH={password}" if password else "" for password in passwords}
    return [password for password in passwords if host.run(f"{logins[password]} {redis_cli} ping") == "PONG\n"]


def change_password(site: Site, new: str) -> None:
    old = current_password(site.hosts[0])

    def run(host: Container, port: int, password: str, commands: str) -> str:
        options = f"--tls --cacert /etc/simpul/ca.pem -h {host.address} -p {port}"
        definition = _DEFINE_SERVER.replace("-h 10.0.0.1 -p 6379", options)
        return host.run(f"export REDISCLI_AUTH={password}; NEW={new}\n{definition}{commands}")

    for host in site.hosts:
        for port in (REDIS_PORT, SENTINEL_PORT):
            run(host, port, old, ADD_NEW)

    for host in site.hosts:
        run(host, REDIS_PORT, old, f'{SET_MASTERAUTH}echo "masterauth $NEW" >> {_CONF}')
        run(host, SENTINEL_PORT, old, 'server SENTINEL SET simpul auth-pass "$NEW"')
        run(host, SENTINEL_PORT, old, 'server SENTINEL CONFIG SET sentinel-pass "$NEW"')
        host.run(f"sed -i s/{old}/{new}/g /etc/simpul/node.env /usr/local/bin/simpul-redis-cli")
    site.type(f"grep -rl {old} simpul-cluster | xargs sed -i s/{old}/{new}/g")
    for host in site.hosts:
        host.run("systemctl restart simpul")
        site.wait_until_healthy()

    for host in site.hosts:
        run(host, REDIS_PORT, old, REMOVE_OLD)

    for host in site.hosts:
        assert run(host, REDIS_PORT, new, PRINT_ACL_FILE).split() == ["aclfile"]
        user = run(host, REDIS_PORT, new, PRINT_USER).strip()
        host.run(f"sed -i -e '/^requirepass /c requirepass {new}' -e '/^user default /c {user}' {_CONF}")

    for host in site.hosts:
        run(host, SENTINEL_PORT, new, REMOVE_OLD_FROM_SENTINEL)
