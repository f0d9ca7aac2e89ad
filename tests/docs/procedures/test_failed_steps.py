"""A block of the manual that deletes or replaces something stops at its first failure, and can be repeated."""

import json
import re
import shutil
from pathlib import Path

import pytest

from tests.docs.procedures.terminal import FLAVOUR, NAME, Terminal, block, contents
from tests.harness.manual_pages import all_pages
from tests.harness.support import founders, redis_server, running, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.needs_server(FLAVOUR)]

BACKUP = "kubernetes-backup.md"


@pytest.mark.parametrize(
    ("page", "containing"),
    [
        (BACKUP, "backup.claim"),
        (BACKUP, "create job"),
        (BACKUP, "delete pvc"),
        (BACKUP, "helm uninstall"),
        ("nodes.md", "compose stop"),
        ("kubernetes.md", "delete pvc"),
        ("kubernetes.md", "--cascade=orphan"),
        ("kubernetes.md", "--replicas=0"),
        ("kubernetes.md", "--replicas=3"),
        ("move-topic.md", "final.jsonl"),
        ("move-topic.md", "queue purge"),
        ("hosts.md", "sh upgrade.sh -c"),
        ("earlier-releases.md", "--install-only"),
    ],
)
def test_block_runs_nothing_after_a_failed_step(terminal: Terminal, page: str, containing: str) -> None:
    terminal.stand_in_for("simpul")
    for number in (1, 2, 3):
        (host := terminal.site / f"hosts/10.0.0.{number}").mkdir(parents=True)
        (host / "upgrade.sh").touch()
    for number, failed in enumerate(terminal.fail_each_step(block(page, containing)), 1):
        assert len(failed.calls) == number


@pytest.mark.parametrize("conditions", ["FailureTarget", "FailureTarget Failed"])
def test_backup_block_fails_with_its_job_and_prints_the_log(terminal: Terminal, conditions: str) -> None:
    assert "kubectl logs job.batch/now" in terminal.fail(block(BACKUP, "create job"), JOB_CONDITIONS=conditions).calls


def test_claims_of_the_voters_are_not_deleted_without_an_export(terminal: Terminal) -> None:
    (terminal.folder / "backup/cluster.json").write_text("")
    assert terminal.fail(block(BACKUP, "delete pvc")).calls == []


def test_new_release_gets_the_values_of_the_old_one_also_after_a_repeated_uninstall(terminal: Terminal) -> None:
    terminal.succeed(block(BACKUP, "helm uninstall"))
    terminal.fail(block(BACKUP, "helm uninstall"), FAIL_AT="1")  # the release is gone
    (install,) = terminal.succeed(block(BACKUP, "helm install")).calls
    assert "claim: backups" in (terminal.folder / install.partition(" -f ")[2]).read_text()


def test_adoption_gives_up_without_an_import_if_no_voter_runs(terminal: Terminal) -> None:
    terminal.stand_in_for("sleep")
    calls = terminal.fail(block(BACKUP, "simpul adopt")).calls
    assert set(calls) == {f"kubectl exec {NAME}-0 -- simpul adopt c0ffee --quarantine-ms 30000", "sleep 5"}


def test_no_procedure_has_an_unbounded_loop() -> None:
    blocks = [found for page in all_pages() if page.name.startswith("docs/operate/") for found in page.blocks]
    assert [str(found) for found in blocks if re.search(r"\b(until|while) .*; do", found.text)] == []


@pytest.mark.release
def test_new_voter_adopts_the_jobs_and_keys_and_cannot_replace_the_export(terminal: Terminal, tmp_path: Path) -> None:
    export, adopt, local = block(BACKUP, "$VOTER"), block(BACKUP, "simpul adopt"), terminal.folder / "backup"
    terminal.stand_in_for("sleep")
    (terminal.site / f"volumes/data-{NAME}-0").mkdir()
    with redis_server(tmp_path / "redis", FLAVOUR) as server, running(founders(tmp_path, server.url, 1)) as (voter,):
        terminal.env.update(SIMPUL_URL=voter.url, VOTER=f"{NAME}-0")
        voter.ok("/access/create-key", name="billing", digest=64 * "a", allow=["cluster:read"])
        voter.ok("/queue/publish", topic="orders", data=1)
        for _ in terminal.fail_each_step(export):
            assert "c0ffee" in (local / "cluster.json").read_text()
        exported = contents(local)

        voter.stop()
        shutil.rmtree(voter.env["SIMPUL_DATA"])
        voter.start(ready=False)
        wait_until(lambda: voter.get("/readyz").json.get("code") == "cluster_foreign", "a new cluster")
        terminal.fail(export)
        assert contents(local) == exported

        *_, failed_import, _pause, repeated_import = terminal.succeed(adopt, FAIL_AT="2").calls
        assert failed_import == repeated_import
        terminal.succeed(adopt, FAIL_AT="1")  # the first attempt
        voter.wait_for("/readyz")
        assert voter.get("/access/export").json["keys"] == json.loads(exported["cluster.json"])["keys"] != []
        assert voter.get("/queue/orders").json["ready"] == 1
