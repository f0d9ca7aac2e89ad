"""`simpul certs`: makes and renews the certificates of the nodes if you have no certificate authority."""

from pathlib import Path

import click
from click.core import ParameterSource

from simpul_server.cli.common import Failure, OperatorCommand

_INIT_FOLDER = Path("simpul-cluster")


@click.command(cls=OperatorCommand)
@click.argument("hosts", nargs=-1, metavar="HOST...")
@click.option(
    "--out",
    type=click.Path(file_okay=False, path_type=Path),
    default="certs",
    show_default=True,
    help="Folder for the certificates. Without HOST, the folder of `simpul init`: simpul-cluster, or the current one.",
)
@click.option("--renew", is_flag=True, help="Issue a new certificate for each host in the folder.")
@click.option("--new-ca", is_flag=True, help="Add a new authority to ca.pem. It signs all later certificates.")
@click.option("--drop-old-ca", is_flag=True, help="Remove all authorities but the newest from ca.pem.")
def certs(*, hosts: tuple[str, ...], out: Path, renew: bool, new_ca: bool, drop_old_ca: bool) -> None:
    """Make a certificate for each HOST. If a host has several names, join them with commas. The certificates are signed
    by your own authority, which is created if it does not exist.

    Copy HOST.pem and HOST-key.pem to its node, and ca.pem to all nodes. Do not copy ca-key.pem to the nodes: it signs
    later certificates.

    --renew, --new-ca and --drop-old-ca take no HOST. They change a folder of `simpul init`, and write a script for each
    host that installs the result. --renew also renews the certificates that this command has made in --out.

    \b
    Examples:
      simpul certs n1.example.org n2.example.org n3.example.org
      simpul certs --renew
      simpul certs --renew --out certs
    """
    if sum((bool(hosts), renew, new_ca, drop_old_ca)) != 1:
        raise click.UsageError("Give either HOST..., or one of --renew, --new-ca and --drop-old-ca.")
    if not hosts and click.get_current_context().get_parameter_source("out") is ParameterSource.DEFAULT:
        init_folder = Path() if Path("operator.env").exists() else _INIT_FOLDER
        if init_folder.exists() or not (out / "ca.pem").exists():
            out = init_folder
    from simpul_server.cli import renewal  # noqa: PLC0415

    try:
        if renew:
            renewal.renew(out)
        elif new_ca:
            renewal.add_authority(out)
        elif drop_old_ca:
            renewal.drop_old_authorities(out)
        else:
            _make(hosts, out)
    except (OSError, ValueError) as error:
        raise Failure(f"the certificates cannot be made in {out}: {error}") from error


def _make(hosts: tuple[str, ...], out: Path) -> None:
    from simpul_server.tls import private_authority  # noqa: PLC0415

    out.mkdir(mode=0o700, parents=True, exist_ok=True)
    authority, key = private_authority.authority_in(out)
    for host in hosts:
        private_authority.make_for([name.strip() for name in host.split(",") if name.strip()], out, authority, key)
    names = [host.partition(",")[0].strip() for host in hosts]
    click.echo(f"{out}/ca.pem signs {', '.join(f'{name}.pem' for name in names)}. The first node needs:")
    click.echo(f"SIMPUL_TLS_CERT={names[0]}.pem SIMPUL_TLS_KEY={names[0]}-key.pem SIMPUL_TLS_NODES_CA=ca.pem")
