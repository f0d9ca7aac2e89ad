"""`simpul certs` renews the certificates of `simpul init`, and replaces its authority. tests/hosts installs them."""

import os
import subprocess
from datetime import UTC, datetime
from pathlib import Path

import pytest
from click.testing import CliRunner, Result
from cryptography import x509
from simpul.cli.main import cli

from simpul_server.tls import private_authority
from simpul_server.tls.certificates import Certificates
from simpul_server.tls.expiry import is_issuer


def _run(*words: str) -> Result:
    return CliRunner().invoke(cli, words, catch_exceptions=False)


def _read(file: Path) -> list[x509.Certificate]:
    return x509.load_pem_x509_certificates(file.read_bytes())


def _init(**days: int) -> Path:
    with pytest.MonkeyPatch.context() as patch:
        for name, value in days.items():
            patch.setattr(private_authority, name, value)
        assert _run("init", "127.0.0.1", "127.0.0.2", "127.0.0.3", "--name", "simpul.example.org").exit_code == 0
    return Path("simpul-cluster").resolve()


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize("where", [".", "simpul-cluster"])
def test_renewal_keeps_the_names_and_leaves_the_ca_key_out(where: str, monkeypatch: pytest.MonkeyPatch) -> None:
    folder = _init(_NODE_DAYS=0)
    monkeypatch.chdir(where)
    result = _run("certs", "--renew")
    assert (result.exit_code, result.output.count("install-certs.sh")) == (0, 3)
    for number in (1, 2, 3):
        host = folder / f"n{number}"
        (certificate,), script = _read(host / "node.pem"), host / "install-certs.sh"
        assert private_authority.names_in(certificate) == [f"n{number}", f"127.0.0.{number}", "simpul.example.org"]
        assert (certificate.not_valid_after_utc - datetime.now(UTC)).days == 799
        Certificates(str(host / "node.pem"), str(host / "node-key.pem"))  # which checks that they match
        assert (host / "node-key.pem").read_text() in script.read_text()
        assert (folder / "ca-key.pem").read_text() not in script.read_text()
        assert script.stat().st_mode & 0o077 == 0
        subprocess.run(["sh", "-n", script], check=True)


_SYSTEMCTL = """
case $1 in
    show) [ "$HAS_SENTINEL" ] && echo loaded || echo not-found ;;
    is-active) exit 3 ;;
    try-restart) [ "$HAS_SENTINEL" ] && echo "restarted $2" || exit 5 ;;
esac
"""
"""Imitates systemd on a host whose units are stopped."""


@pytest.mark.parametrize(
    ("url", "has_sentinel"),
    [
        ("'rediss+sentinel://a,b,c/simpul'", True),
        ("@/etc/simpul/redis-url", True),
        ("'rediss+group://a,b,c'", False),
        ("REDISS+GROUP://a,b,c", False),
        ("@/etc/simpul/redis-url", False),
    ],
)
def test_script_restarts_the_sentinel_only_on_a_host_that_has_one(tmp_path: Path, url: str, has_sentinel: bool) -> None:
    folder = _init()
    assert _run("certs", "--renew").exit_code == 0
    (tmp_path / "node.env").write_text(f"SELF_URL=https://127.0.0.1:8001\nREDIS_URL={url}\n")
    (tmp_path / "redis-key.pem").touch()
    for name, body in {"id": "echo 0", "chown": ":", "sync": ":", "systemctl": _SYSTEMCTL}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{body}\n")
        (tmp_path / name).chmod(0o700)
    script = (folder / "n1/install-certs.sh").read_text().replace("/etc/simpul/", "./")
    env = {"PATH": f"{tmp_path}:{os.environ['PATH']}", "HAS_SENTINEL": "yes" if has_sentinel else ""}
    result = subprocess.run(["sh"], input=script, env=env, capture_output=True, text=True, check=True)
    assert ("restarted simpul-sentinel" in result.stdout) == has_sentinel


def test_each_step_of_a_ca_replacement_trusts_the_certificates_of_the_step_before() -> None:
    folder = _init()
    (old_authority,) = _read(folder / "ca.pem")
    for step in ("--new-ca", "--renew", "--drop-old-ca"):
        trusted, (presented,) = _read(folder / "n1/ca.pem"), _read(folder / "n1/node.pem")
        assert _run("certs", step).exit_code == 0
        assert any(is_issuer(authority, presented) for authority in _read(folder / "n1/ca.pem"))
        assert any(is_issuer(authority, _read(folder / "n1/node.pem")[0]) for authority in trusted)
        if step == "--new-ca":
            assert "the old authority has signed n1, n2, n3" in _run("certs", "--drop-old-ca").output
    (new_authority,) = _read(folder / "ca.pem")
    assert new_authority.subject != old_authority.subject


def test_expired_ca_is_replaced_and_never_signs() -> None:
    folder = _init(_AUTHORITY_DAYS=0)
    assert "Run `simpul certs --new-ca` first" in _run("certs", "--renew").output
    assert [_run("certs", step).exit_code for step in ("--new-ca", "--renew", "--drop-old-ca")] == [0, 0, 0]
    assert is_issuer(*_read(folder / "ca.pem"), *_read(folder / "n3/node.pem"))


def test_expiry_of_a_ca_is_that_of_the_issuer_in_a_file_with_two() -> None:
    host = _init(_AUTHORITY_DAYS=10) / "n1"

    def days_left() -> int:
        loaded = Certificates(*(str(host / name) for name in ("node.pem", "node-key.pem", "ca.pem")))
        return (datetime.fromtimestamp(loaded.expiry_times["ca"], UTC) - datetime.now(UTC)).days

    assert "the certificate authority expires first" in _run("certs", "--renew").output
    _run("certs", "--new-ca")
    assert days_left() == 9
    _run("certs", "--renew")
    assert days_left() == 3_649


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ((), "Give either HOST"),
        (("n1", "--renew"), "Give either HOST"),
        (("--renew", "--new-ca"), "Give either HOST"),
        (("--renew",), "simpul-cluster is not a folder of `simpul init`"),
        (("--new-ca", "--out", "."), "is not a folder of `simpul init`"),
    ],
)
def test_misuse_writes_nothing(tmp_path: Path, words: tuple[str, ...], message: str) -> None:
    result = _run("certs", *words)
    assert (bool(result.exit_code), message in result.output, list(tmp_path.iterdir())) == (True, True, [])


def test_renewal_in_a_folder_of_simpul_certs_keeps_the_names_and_the_ca() -> None:
    _run("certs", "simpul,*.simpul-voters.default.svc", "n1.example.org")
    files = [Path("certs", name) for name in ("simpul.pem", "n1.example.org.pem")]
    (authority,), before = _read(Path("certs/ca.pem")), [_read(file)[0] for file in files]
    assert _run("certs", "--renew", "--out", "certs").exit_code == 0
    for file, old in zip(files, before, strict=True):
        (new,) = _read(file)
        assert new != old
        assert is_issuer(authority, new)
        assert private_authority.names_in(new) == private_authority.names_in(old)
        Certificates(str(file), str(file.with_stem(f"{file.stem}-key")))  # which checks that they match


def test_renewal_does_not_overwrite_a_certificate_of_another_ca() -> None:
    _run("certs", "n1")
    _run("certs", "--out", "other", "proxy")
    for file in Path("other").glob("proxy*"):
        file.rename(Path("certs", file.name))
    before = {file: file.read_bytes() for file in Path("certs").iterdir()}
    assert "another authority has signed proxy.pem" in _run("certs", "--renew", "--out", "certs").output
    assert {file: file.read_bytes() for file in before} == before


def test_renewal_without_out_finds_the_default_folder_of_simpul_certs() -> None:
    _run("certs", "n1")
    before = _read(Path("certs/n1.pem"))
    assert _run("certs", "--renew").exit_code == 0
    assert _read(Path("certs/n1.pem")) != before


def test_renewal_in_a_folder_of_simpul_certs_names_the_missing_ca_key() -> None:
    _run("certs", "n1")
    Path("certs/ca-key.pem").unlink()
    result = _run("certs", "--renew", "--out", "certs")
    assert result.exit_code != 0
    assert "ca-key.pem" in result.output
