"""`simpul cluster export` and `import` carry keys, tenants and settings into another cluster."""

import json
import signal
from pathlib import Path

import pytest
from click.testing import CliRunner, Result
from simpul.cli.main import cli

from tests.harness.support import HttpNode, RedisServer, call, cluster

EMPTY = {"format": 1, "cluster_id": "c", "tenants": [], "keys": [], "are_keys_enforced": False, "settings": {}}


def _run(node: HttpNode, *words: str, stdin: bytes | None = None) -> Result:
    return CliRunner().invoke(cli, ["cluster", *words, "--url", node.url], stdin, catch_exceptions=False)


def _create_key(node: HttpNode, *words: str) -> str:
    return CliRunner().invoke(cli, ["keys", "create", *words, "--url", node.url]).stdout.strip()


@pytest.mark.slow
def test_export_from_the_last_surviving_node_restores_api_keys(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SIMPUL_CLUSTER_SECRET", secret := "0123456789abcdef")
    file = tmp_path / "cluster.json"
    with cluster(tmp_path / "old", server.url, SIMPUL_CLUSTER_SECRET=secret) as (survivor, *others):
        survivor.ok("/access/set-tenant", tenant="shop", prefix="shop/", requests_per_s=500)
        survivor.ok("/cluster/settings", name="lock_history", value=1)
        survivor.ok("/access/create-key", name="expired", digest="e" * 64, allow=["cluster:read"], expires_at_ms=1)
        key = _create_key(survivor, "shöp", "--tenant", "shop", "--allow", "queue:publish:shop/", "--expires", "9d")
        reader = _create_key(survivor, "reader", "--allow", "cluster:read")
        assert call(f"{survivor.url}/access/export", headers={"Authorization": f"Bearer {reader}"}).status == 403
        survivor.ok("/access/enforce-keys", enforce=True)
        for node in others:
            node.stop()
        assert _run(survivor, "export", str(file)).stderr == "simpul: exported 3 keys, 1 tenant, 1 setting\n"
        assert "cannot be written" in _run(survivor, "export", str(tmp_path / "absent/file")).stderr
    assert (file.stat().st_mode & 0o077, key.rpartition("_")[2] in file.read_text()) == (0, False)

    monkeypatch.setenv("SIMPUL_CLUSTER_SECRET", secret := "fedcba9876543210")
    with cluster(tmp_path / "new", server.url, 1, SIMPUL_CLUSTER_SECRET=secret, CLUSTER_NAME="new") as (node,):
        assert "imported 2 keys, 1 tenant, 1 setting; skipped 1 key" in _run(node, "import", str(file)).stderr
        repeated = _run(node, "import", "-", stdin=file.read_text().encode("utf-16"))
        assert "imported 0 keys" in repeated.stderr
        assert "earlier export" not in repeated.stderr
        without_keys = _run(node, "import", "-", stdin=json.dumps(EMPTY).encode())
        assert (without_keys.exit_code, without_keys.stdout) == (0, "")
        assert "an earlier export may have them" in without_keys.stderr
        before, after = json.loads(file.read_text()), json.loads(_run(node, "export", "-").stdout)
        assert after == {**before, "cluster_id": after["cluster_id"], "keys": before["keys"][1:]}
        publish = {"topic": "shop/orders", "data": 1}
        assert node.post("/queue/publish", publish, Authorization=f"Bearer {key}").status == 200
        assert node.post("/queue/publish", publish).status == 401


@pytest.mark.slow
def test_export_of_a_restarted_survivor_has_the_last_change(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A node stores the commit index only with its next write, and cannot learn it without a majority."""
    monkeypatch.setenv("SIMPUL_CLUSTER_SECRET", secret := "0123456789abcdef")
    with cluster(tmp_path, server.url, SIMPUL_CLUSTER_SECRET=secret, CLUSTER_NAME="restarted") as nodes:
        survivor = nodes[0]
        _create_key(survivor, "kept", "--allow", "cluster:read")
        leaked = survivor.ok("/access/create-key", name="leaked", digest="e" * 64, allow=["cluster:read"])
        survivor.ok("/access/revoke-key", key_id=leaked["key_id"])
        for node in nodes:
            node.signal(signal.SIGKILL)
        for node in nodes:
            node.stop()
        survivor.start(ready=False)
        assert [key["name"] for key in json.loads(_run(survivor, "export", "-").stdout)["keys"]] == ["kept"]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (b"", "is not one of"),
        (b"\xff\x00\xfe", "is not one of"),
        (b"[]", "is not one of"),
        (json.dumps({**EMPTY, "keys": [{"name": "a"}]}).encode(), "missing required field `digest`"),
        (b'{"format": 2}', "has format 2, and this release reads 1"),
    ],
)
def test_import_refuses_other_files_before_any_request(text: bytes, message: str) -> None:
    result = CliRunner().invoke(cli, ["cluster", "import", "-"], text, catch_exceptions=False)
    assert (result.exit_code, message in result.stderr) == (1, True), result.stderr
