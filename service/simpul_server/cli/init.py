"""`simpul init`: writes the files that turn bare hosts into a cluster."""

import re
import shutil
from ipaddress import IPv4Address
from pathlib import Path
from urllib.parse import parse_qsl

import click
from click.core import ParameterSource
from simpul.common.output.shell_command import quoted

from simpul_server.cli.common import Failure, Misuse, OperatorCommand, checked_redis_url
from simpul_server.cli.host.redis_setup import DEFAULT_MAXMEMORY
from simpul_server.cli.host_files import Cluster, Host, host_files, operator_env
from simpul_server.cli.install_script import install_script
from simpul_server.settings.redis_url import Topology, parse, split

_LABEL = r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
_LOOPBACK = re.compile(r"localhost|127(\.\d+){3}|::1")
_FILE_OPTIONS = (
    "password_file",
    "sentinel_password_file",
    "ssl_ca_certs",
    "ssl_ca_path",
    "ssl_certfile",
    "ssl_keyfile",
)
_MAXMEMORY_MIN_MB = 16


def _checked_hosts(_: click.Context, __: click.Parameter, values: tuple[str, ...]) -> tuple[Host, ...]:
    for value in values:
        try:
            address = IPv4Address(value)
        except ValueError:
            raise click.BadParameter(f"{value!r} is not an IPv4 address. Give DNS names with --name") from None
        if address.is_unspecified or address.is_multicast or address == IPv4Address("255.255.255.255"):
            raise click.BadParameter(f"{value} is not the address of one host")
        if values.count(value) > 1:
            raise click.BadParameter(f"{value} is given twice. Each node needs a host of its own")
    if len(values) not in (3, 5):
        raise click.BadParameter(f"give the addresses of 3 or 5 hosts, not of {len(values)}")
    if len({IPv4Address(value).is_loopback for value in values}) > 1:
        raise click.BadParameter("other hosts cannot reach a loopback address. Give each host's address in the network")
    return tuple(Host(f"n{number}", address) for number, address in enumerate(values, 1))


def _checked_names(_: click.Context, __: click.Parameter, values: tuple[str, ...]) -> tuple[str, ...]:
    for value in values:
        if not re.fullmatch(rf"{_LABEL}(\.{_LABEL})*", value, re.ASCII | re.IGNORECASE):
            raise click.BadParameter(f"{value!r} is not a host name such as simpul.example.org, without scheme or port")
    return tuple(value.lower() for value in values)


def _checked_size(_: click.Context, __: click.Parameter, value: str) -> str:
    if not re.fullmatch(r"[1-9][0-9]*[mg]b", value.lower()):
        raise click.BadParameter(f"{value!r} is not a size such as 512mb or 4gb")
    if value.lower().endswith("mb") and int(value[:-2]) < _MAXMEMORY_MIN_MB:
        raise click.BadParameter(f"{value} leaves no room for data. Give at least {_MAXMEMORY_MIN_MB}mb")
    return value.lower()


def _files_in(redis_url: str) -> list[str]:
    return [value for name, value in parse_qsl(redis_url.partition("?")[2]) if name in _FILE_OPTIONS]


def _check_external_redis(redis_url: str, hosts: tuple[Host, ...]) -> None:
    """Checks the URL as the hosts will use it. The files that it names need not exist on this machine."""
    for name in ("maxmemory", "appendfsync"):
        if click.get_current_context().get_parameter_source(name) is not ParameterSource.DEFAULT:
            raise Misuse(f"--{name} has no effect with --redis-url. Set {name} in your Redis")
    try:
        url = parse(re.sub(r"(?<=[?&])((?:sentinel_)?password)_file=", r"\1=", redis_url))
    except ValueError as error:
        raise Misuse(f"--redis-url cannot be used: {error}") from None
    is_local = url.scheme == "unix" or (
        url.topology is Topology.STANDALONE and _LOOPBACK.fullmatch(split(url.seeds[0])[0])
    )
    if is_local and not IPv4Address(hosts[0].address).is_loopback:
        raise Misuse("--redis-url is local to each host, but the nodes must share one Redis. Give its network address")
    for file in _files_in(redis_url):
        if not file.startswith("/"):
            raise Misuse(f"--redis-url names the file {file!r}. Give the absolute path that it will have on the hosts")


@click.command(cls=OperatorCommand)
@click.argument("hosts", nargs=-1, required=True, metavar="ADDRESS...", callback=_checked_hosts)
@click.option(
    "--name",
    "names",
    multiple=True,
    metavar="NAME",
    callback=_checked_names,
    help="DNS name by which clients reach the cluster, such as that of a load balancer. Can be given several times.",
)
@click.option(
    "--redis-url",
    metavar="URL",
    callback=checked_redis_url,
    help="Use this Redis, and install none on the hosts. With a password, give @FILE for a file that contains the URL.",
)
@click.option(
    "--appendfsync",
    type=click.Choice(["always", "everysec"]),
    default="always",
    show_default=True,
    help="When Redis flushes writes to the disk. everysec is faster, and accepts the risk `crash`: a power cut can "
    "lose acknowledged writes.",
)
@click.option(
    "--maxmemory",
    default=DEFAULT_MAXMEMORY,
    show_default=True,
    metavar="SIZE",
    callback=_checked_size,
    help="Memory limit of the Redis on each host. Choose half of the host's memory.",
)
@click.option(
    "--out",
    type=click.Path(path_type=Path),
    default="simpul-cluster",
    show_default=True,
    help="Folder to create. It must not exist.",
)
def init(
    *,
    hosts: tuple[Host, ...],
    names: tuple[str, ...],
    redis_url: str | None,
    appendfsync: str,
    maxmemory: str,
    out: Path,
) -> None:
    """Write the files for a cluster on 3 or 5 Debian hosts, given by their IPv4 addresses.

    Each host gets a folder with its certificate, the secrets, the settings of its node and its Redis, systemd
    units, and install.sh, which installs them. The Redis servers are a replication group.
    This command connects to no host.

    \b
    Example:
      simpul init 10.0.0.1 10.0.0.2 10.0.0.3 --name simpul.example.org
    """
    if redis_url is not None:
        _check_external_redis(redis_url, hosts)
    try:
        out.mkdir(mode=0o700, parents=True)
    except FileExistsError:
        raise Failure(f"{out} exists, and may hold the secrets of a cluster. Choose a new folder with --out") from None
    except OSError as error:
        raise Failure(f"{out} cannot be created: {error.strerror}. Choose another folder with --out") from error
    try:
        _write_cluster(Cluster(hosts, names, redis_url, maxmemory, appendfsync), out)
    except OSError as error:
        shutil.rmtree(out, ignore_errors=True)
        raise Failure(f"the files cannot be written to {out}: {error}") from error
    click.echo(f"{out} has a folder for each host. Keep it safe: it holds the secrets and the key of the CA.")
    if files := _files_in(redis_url or ""):
        click.echo(f"Put the files of --redis-url on each host, readable by the user simpul: {', '.join(files)}")
    click.echo("Copy each folder and the wheel of Simpul to its host, and run there as root, in this order:")
    for host in hosts:
        click.echo(f"  on {host.address}: sh {host.node_id}/install.sh simpul-*.whl")
    click.echo(f"To operate the cluster from this shell: . {quoted(str(out / 'operator.env'))}")


def _write_cluster(cluster: Cluster, out: Path) -> None:
    from simpul_server.tls import private_authority  # noqa: PLC0415

    _write_private(out / ".gitignore", "*\n")
    authority, key = private_authority.authority_in(out)
    _write_private(out / "operator.env", operator_env(cluster, out.resolve()))
    for host in cluster.hosts:
        folder = out / host.node_id
        folder.mkdir(mode=0o700)
        private_authority.make_for([host.node_id, host.address, *cluster.names], folder, authority, key, "node")
        shutil.copy(out / "ca.pem", folder)
        for name, text in {**host_files(cluster, host), "install.sh": install_script(cluster, host)}.items():
            _write_private(folder / name, text)


def _write_private(path: Path, text: str) -> None:
    path.touch(mode=0o600, exist_ok=False)
    path.write_text(text, encoding="utf-8", newline="\n")
