"""Certificates for nodes of tests, which `simpul certs` makes."""

import ssl
from pathlib import Path

from click.testing import CliRunner
from simpul.cli.main import cli


def make_certificates(folder: Path, *hosts: str) -> None:
    """Issue certificates for `hosts`, from the folder's CA if it has one."""
    made = CliRunner().invoke(cli, ["certs", *hosts, "--out", str(folder)])
    assert made.exit_code == 0, made.output


def settings_of(folder: Path, host: str) -> dict[str, str]:
    """The settings of a node that presents this host's certificate to its clients."""
    return {"SIMPUL_TLS_CERT": str(folder / f"{host}.pem"), "SIMPUL_TLS_KEY": str(folder / f"{host}-key.pem")}


def trusting(folder: Path) -> ssl.SSLContext:
    return ssl.create_default_context(cafile=str(folder / "ca.pem"))
