"""`simpul init` writes private files, and refuses bad input. tests/hosts installs them."""

import subprocess
from importlib import import_module
from pathlib import Path

import pytest
from click.testing import CliRunner, Result
from simpul.cli.main import cli

from simpul_server.cli.host.local_redis import LocalRedis
from simpul_server.cli.host.machine import settings_in
from simpul_server.settings.redis_url import parse
from tests.harness.manual_pages import page
from tests.hosts.site import INSTALL_STEPS, blocks

HOSTS = ("127.0.0.1", "127.0.0.2", "127.0.0.3")
REMOTE_HOSTS = ("10.0.0.1", "10.0.0.2", "10.0.0.3")


def _init(out: Path, *arguments: str) -> Result:
    return CliRunner().invoke(cli, ["init", *arguments, "--out", str(out)], catch_exceptions=False)


def _contents(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def test_first_job_of_the_guide_takes_at_most_15_commands() -> None:
    assert sum(len(block.splitlines()) for step in INSTALL_STEPS for block in blocks("hosts.md", step)) <= 15


def test_manual_has_the_examples_that_the_hosts_test_runs() -> None:
    """CI cannot run those tests. Their module reads its examples when it is imported."""
    for name in ("scenarios", "upgrades", "restores"):
        import_module(f"tests.hosts.{name}")


def test_init_makes_secrets_readable_by_their_owner_only(tmp_path: Path) -> None:
    out = tmp_path / "cluster"
    assert _init(out, *HOSTS).exit_code == 0
    assert {path.name for path in [out, *out.rglob("*")] if path.stat().st_mode & 0o077} <= {"ca.pem", "node.pem"}
    assert list(out.rglob("ca-key.pem")) == [out / "ca-key.pem"]


@pytest.mark.parametrize(
    ("shell", "moved_to", "command"),
    [
        ("bash", "it's safe/renamed", '. "$MOVED/operator.env"'),
        ("sh", "safe/renamed", 'cd "$MOVED"; . ./operator.env'),
        ("sh", "safe/cluster", "cd safe; . cluster/operator.env"),
    ],
)
def test_operator_env_finds_its_own_ca_after_the_folder_has_moved(
    tmp_path: Path, shell: str, moved_to: str, command: str
) -> None:
    _init(out := tmp_path / "cluster", *HOSTS)
    (moved := tmp_path / moved_to).parent.mkdir()
    out.rename(moved)
    _init(out, *HOSTS)  # another cluster takes its place
    script = f'MOVED=$1; {command}; cd /; cat "$SIMPUL_TLS_NODES_CA" "$SSL_CERT_FILE"'
    found = subprocess.check_output([shell, "-euc", script, shell, moved], cwd=tmp_path)
    assert found == 2 * (moved / "ca.pem").read_bytes()


def test_operator_env_that_was_moved_alone_uses_the_original_folder_or_warns(tmp_path: Path) -> None:
    def source() -> str:
        script = '. ./operator.env 2>&1; echo "$SSL_CERT_FILE"'
        return subprocess.check_output(["sh", "-euc", script], cwd=tmp_path, text=True)

    _init(out := tmp_path / "cluster", *HOSTS)
    (out / "operator.env").rename(tmp_path / "operator.env")
    assert source() == f"{out.resolve()}/ca.pem\n"
    out.rename(tmp_path / "elsewhere")
    assert "ca.pem was not found" in source()


def test_init_never_overwrites_a_folder(tmp_path: Path) -> None:
    _init(out := tmp_path / "cluster", *HOSTS)
    before = _contents(out)
    result = _init(out, *HOSTS)
    assert (result.exit_code, _contents(out)) == (1, before)
    assert "Choose a new folder with --out" in result.output


def test_init_with_redis_url_leaves_redis_out_and_keeps_the_password_intact(tmp_path: Path) -> None:
    (tmp_path / "url").write_text("rediss://:a'b$HOME`id`\"@127.0.0.9:6379/0\n")
    out = tmp_path / "cluster"
    assert _init(out, *HOSTS, "--redis-url", f"@{tmp_path}/url").exit_code == 0
    names = {path.name for path in (out / "n2").iterdir()}
    assert names == {"ca.pem", "node.pem", "node-key.pem", "node.env", "simpul.service", "install.sh"}
    assert "redis" not in (out / "n2/install.sh").read_text()
    script = 'sh -n install.sh && . ./node.env && printf %s "$REDIS_URL"'
    url = subprocess.check_output(["sh", "-c", script], cwd=out / "n2", text=True)
    assert parse(url).login.now() == parse(f"@{tmp_path}/url").login.now()


def test_init_names_the_files_of_redis_url_that_only_the_hosts_need(tmp_path: Path) -> None:
    url = f"rediss://127.0.0.9?password_file={tmp_path}/absent&ssl_ca_certs=/etc/redis-ca.pem"
    result = _init(out := tmp_path / "cluster", *HOSTS, "--redis-url", url)
    assert result.exit_code == 0, result.output
    assert f"readable by the user simpul: {tmp_path}/absent, /etc/redis-ca.pem\n" in result.output
    assert f"REDIS_URL='{url}'\n" in (out / "n1/node.env").read_text()


def test_redis_settings_of_the_manual_are_those_that_init_writes(tmp_path: Path) -> None:
    _init(out := tmp_path / "cluster", *HOSTS)
    (shown,) = (
        block.text for block in page("docs/operate/sentinel.md").blocks if "min-replicas-to-write" in block.text
    )
    assert set(shown.splitlines()) <= set((out / "n1/redis.conf").read_text().splitlines())


def test_init_installs_a_group_whose_servers_start_unassigned(tmp_path: Path) -> None:
    _init(out := tmp_path / "cluster", *HOSTS)
    texts = {path.name: path.read_text() for path in (out / "n2").iterdir() if path.suffix != ".pem"}
    assert [name for name, text in texts.items() if "sentinel" in name + text] == []
    assert "redis.conf --replicaof 127.0.0.1 0\n" in texts["simpul-redis.service"]
    assert "replicaof" not in texts["redis.conf"]
    script = 'sh -n install.sh && . ./node.env && printf %s "$REDIS_URL"'
    url = parse(subprocess.check_output(["sh", "-c", script], cwd=out / "n2", text=True))
    assert (url.topology.value, url.is_tls, url.seeds) == ("group", True, tuple(f"{host}:6379" for host in HOSTS))


@pytest.mark.parametrize(
    ("options", "appendfsync", "accepted_risks"),
    [((), "always", None), (("--appendfsync", "everysec"), "everysec", "crash")],
)
def test_redis_fsyncs_every_write_unless_the_risk_is_accepted(
    tmp_path: Path, options: tuple[str, ...], appendfsync: str, accepted_risks: str | None
) -> None:
    _init(out := tmp_path / "cluster", *HOSTS, *options)
    redis = LocalRedis(out / "n2/redis.conf")
    assert (redis.setting("appendfsync"), len(redis.setting("requirepass"))) == (appendfsync, 64)
    assert settings_in(out / "n2/node.env").get("SIMPUL_ACCEPT_RISKS") == accepted_risks


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (HOSTS[:2], "3 or 5 hosts"),
        ((*HOSTS[:2], HOSTS[0]), "given twice"),
        ((*HOSTS[:2], "localhost"), "not an IPv4 address"),
        ((*HOSTS, "--name", "https://simpul.example.org"), "not a host name"),
        ((*HOSTS, "--name", "a\nB=c"), "not a host name"),
        ((*HOSTS[:2], "255.255.255.255"), "not the address of one host"),
        ((*REMOTE_HOSTS[:2], HOSTS[0]), "cannot reach a loopback address"),
        ((*HOSTS, "--maxmemory", "2"), "not a size"),
        ((*HOSTS, "--maxmemory", "2mb"), "at least 16mb"),
        ((*HOSTS, "--maxmemory", "4gb", "--redis-url", "redis://127.0.0.9"), "Set maxmemory in your Redis"),
        ((*HOSTS, "--appendfsync", "everysec", "--redis-url", "redis://127.0.0.9"), "Set appendfsync in your Redis"),
        ((*REMOTE_HOSTS, "--redis-url", "redis://localhost"), "must share one Redis"),
        ((*REMOTE_HOSTS, "--redis-url", "redis://[::1]:6380"), "must share one Redis"),
        ((*REMOTE_HOSTS, "--redis-url", "unix:///run/redis.sock"), "must share one Redis"),
        ((*HOSTS, "--redis-url", "rediss://127.0.0.9?ssl_ca_certs=ca.pem"), "absolute path"),
        ((*HOSTS, "--redis-url", "redis://:secret@127.0.0.9"), "@FILE"),
        ((*HOSTS, "--redis-url", "http://127.0.0.9"), "--redis-url cannot be used"),
        ((*HOSTS, "--redis-url", ""), "--redis-url cannot be used"),
    ],
)
def test_init_refuses_bad_input_and_writes_nothing(tmp_path: Path, arguments: tuple[str, ...], message: str) -> None:
    result = _init(tmp_path / "cluster", *arguments)
    assert (result.exit_code, list(tmp_path.iterdir())) == (2, [])
    assert message in result.output
