"""Renews certificates. In a folder of `simpul init`, it also writes the script that installs them on each host."""

import shlex
import shutil
from datetime import UTC, datetime
from pathlib import Path

import click
from cryptography import x509
from simpul.common.output.shell_command import quoted

from simpul_server.cli.common import Failure, note
from simpul_server.tls import private_authority
from simpul_server.tls.expiry import is_issuer

SCRIPT_NAME = "install-certs.sh"

# This is a shell script, because it must run on any release: a host cannot be upgraded after the expiry.
# Everything is in a function, so that the shell has read all of it before a command can read standard input.
_SCRIPT = """\
#!/bin/sh
# Installs the certificate of {name}, before or after the old one has expired. This file holds its private key.
set -eu
fail() {{ echo "install-certs.sh: $*" >&2; exit 1; }}
has_unit() {{ [ "$(systemctl show --value --property LoadState "$1")" != not-found ]; }}

# Replaces a file of /etc/simpul in one step: NAME MODE OWNER TEXT
put() {{
    printf '%s' "$4" > "/etc/simpul/$1.new"
    chown "$3" "/etc/simpul/$1.new"
    chmod "$2" "/etc/simpul/$1.new"
    sync "/etc/simpul/$1.new"
    mv "/etc/simpul/$1.new" "/etc/simpul/$1"
}}

# Waits until the server at this port presents the new certificate: UNIT PORT
check() {{
    systemctl is-active --quiet "$1" || {{ echo "$1 is not running, and will read the files at its start."; return; }}
    python3 - "$address" "$2" <<'END' || fail "$1 does not use the new certificate. See journalctl -u $1"
import ssl, sys, time
wanted = open("/etc/simpul/node.pem").read().split()
for _ in range(60):
    try:
        if ssl.get_server_certificate((sys.argv[1], int(sys.argv[2])), timeout=2).split() == wanted:
            sys.exit()
    except OSError:
        pass  # the server is starting
    time.sleep(1)
sys.exit(1)
END
}}

main() {{
    [ "$(id -u)" = 0 ] || fail "run this as root"
    [ -e /etc/simpul/node.env ] || fail "this host has no node: /etc/simpul/node.env does not exist"
    address=$(sed -n 's|^SELF_URL=.*//\\(.*\\):.*|\\1|p' /etc/simpul/node.env)
    case $address in
        {names}) ;;
        *) fail "this certificate is for {name}, and not for this host, $address. Nothing was changed" ;;
    esac
    umask 077
    key={key}
    put ca.pem 644 root {authorities}
    put node-key.pem 600 simpul "$key"
    [ ! -e /etc/simpul/redis-key.pem ] || put redis-key.pem 600 redis "$key"
    put node.pem 644 root {certificate}

    if systemctl is-active --quiet simpul-redis; then
        # Redis still presents the old certificate, which may have expired. The connection does not leave this host.
        simpul-redis-cli -e --insecure config set tls-cert-file /etc/simpul/node.pem \\
            tls-key-file /etc/simpul/redis-key.pem tls-ca-cert-file /etc/simpul/ca.pem > /dev/null ||
            fail "Redis did not load the files. Run this again, or restart simpul-redis"
    fi
    [ ! -e /etc/simpul/redis-key.pem ] || check simpul-redis 6379
    if [ -e /etc/simpul/redis-key.pem ] && has_unit simpul-sentinel; then
        systemctl try-restart simpul-sentinel
        check simpul-sentinel 26379
    fi
    check simpul 8001
    echo "{name} has its certificate, which is valid until {expiry}."
}}

main < /dev/null
"""


def renew(folder: Path) -> None:
    """Issues a new certificate with the same names for each host."""
    if files := _plain_certificates(folder):
        _renew_plain(folder, files)
        return
    hosts = _host_folders(folder)
    authority, key = private_authority.authority_in(folder)
    if authority.not_valid_after_utc < datetime.now(UTC):
        raise Failure("the certificate authority has expired. Run `simpul certs --new-ca` first, then this again")
    for host in hosts:
        private_authority.make_for(private_authority.names_in(_certificate_of(host)), host, authority, key, "node")
    if authority.not_valid_after_utc < _certificate_of(hosts[0]).not_valid_after_utc:
        note(
            f"the certificate authority expires first, on {authority.not_valid_after_utc:%Y-%m-%d}. Replace it before "
            "then: docs/operate/secure.md#replace-the-ca"
        )
    _write_scripts(folder, hosts, "Each host has a new certificate.")


def _plain_certificates(folder: Path) -> list[Path]:
    """The certificates that `simpul certs HOST...` wrote, unless this is a folder of `simpul init`."""
    if any(folder.glob("*/node.pem")) or not (folder / "ca.pem").exists():
        return []
    with_key = (file for file in folder.glob("*.pem") if file.with_stem(f"{file.stem}-key").exists())
    return sorted(file for file in with_key if file.stem != "ca")


def _renew_plain(folder: Path, files: list[Path]) -> None:
    authority, key = private_authority.authority_in(folder)
    if authority.not_valid_after_utc < datetime.now(UTC):
        raise Failure("the certificate authority has expired. Run `simpul certs HOST...` with a new folder in --out")
    certificates = {file: x509.load_pem_x509_certificate(file.read_bytes()) for file in files}
    if foreign := [file.name for file, certificate in certificates.items() if not is_issuer(authority, certificate)]:
        raise Failure(f"another authority has signed {', '.join(foreign)}. Move its files out of {folder} first")
    for file, certificate in certificates.items():
        private_authority.make_for(private_authority.names_in(certificate), folder, authority, key, file.stem)
    click.echo(f"Renewed {', '.join(map(str, files))}. Give each node its new certificate and its new key.")


def add_authority(folder: Path) -> None:
    hosts = _host_folders(folder)
    private_authority.add_authority(folder)
    done = f"{folder / 'ca.pem'} has the new authority beside the old one. Give it to all clients before --renew."
    _write_scripts(folder, hosts, done)


def drop_old_authorities(folder: Path) -> None:
    hosts = _host_folders(folder)
    authority, _ = private_authority.authority_in(folder)
    if old := [host.name for host in hosts if not is_issuer(authority, _certificate_of(host))]:
        raise Failure(f"the old authority has signed {', '.join(old)}. Run `simpul certs --renew` and install first")
    private_authority.write_authorities(folder, [authority])
    _write_scripts(folder, hosts, f"{folder / 'ca.pem'} has only the new authority. Give it to all clients.")


def _host_folders(folder: Path) -> list[Path]:
    hosts = sorted(path.parent for path in folder.glob("*/node.pem"))
    if not hosts or not (folder / "ca.pem").exists():
        raise Failure(f"{folder} is not a folder of `simpul init`. Name it with --out")
    return hosts


def _certificate_of(host: Path) -> x509.Certificate:
    return x509.load_pem_x509_certificate((host / "node.pem").read_bytes())


def _write_scripts(folder: Path, hosts: list[Path], done: str) -> None:
    commands = []
    for host in hosts:
        # The folder is also what a new machine is installed from.
        shutil.copy(folder / "ca.pem", host)
        certificate = _certificate_of(host)
        names = private_authority.names_in(certificate)
        addresses = [name for name in names if name.replace(".", "").isdecimal()] or names
        script = host / SCRIPT_NAME
        script.touch(mode=0o600)
        text = _SCRIPT.format(
            name=certificate.subject.rfc4514_string().removeprefix("CN="),
            names=" | ".join(map(shlex.quote, addresses)),
            expiry=f"{certificate.not_valid_after_utc:%Y-%m-%d}",
            authorities=shlex.quote((host / "ca.pem").read_text(encoding="ascii")),
            certificate=shlex.quote((host / "node.pem").read_text(encoding="ascii")),
            key=shlex.quote((host / "node-key.pem").read_text(encoding="ascii")),
        )
        script.write_text(text, encoding="ascii", newline="\n")
        commands.append(f"  ssh root@{addresses[0]} sh < {quoted(str(script))}")
    click.echo("\n".join([f"{done} Install the files, on one host after the other:", *commands]))
