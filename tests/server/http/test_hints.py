"""A refusal leads to the request that was meant."""

from typing import Any

import pytest

from simpul_server.catalog import OPERATIONS, READS
from simpul_server.http.path_hints import SYNONYMS, not_found
from tests.harness.support import ROOT, NodeProcess

PATHS = [operation.path for operation in OPERATIONS]


@pytest.mark.parametrize(
    ("path", "nearest"),
    [
        ("/queue/enqueue", "/queue/publish"),
        ("/cache/set", "/cache/put"),
        ("/cache/delete", "/cache/invalidate"),
        ("/lock/unlock", "/lock/release"),
        ("/queue/resume", "/queue/pause"),
        ("/queues/enqeue", "/queue/publish"),
        ("/queue/deqeue", "/queue/consume"),
        ("/queue/unsubscibe", "/queue/unsubscribe"),
        ("/cache/gte", "/cache/get"),
        ("/api/v1/lock/force_release", "/lock/force-release"),
        ("/publish", "/queue/publish"),
        ("/queue/unpublish", None),
        ("/queue/create", None),
        ("/lock/remove", None),
    ],
)
def test_unknown_path_gets_hint_by_meaning_or_for_typo(node: NodeProcess, path: str, nearest: str | None) -> None:
    assert node.post(path, {}).json.get("nearest") == nearest


def test_path_hints_know_the_synonyms_of_the_manual() -> None:
    assert SYNONYMS.keys() <= {*PATHS, *(read.path for read in READS)}
    table = (ROOT / "docs/guide/coming-from.md").read_text().partition("## Synonyms")[2]
    rows = [line.strip("| ").split(" | ") for line in table.splitlines() if line.startswith("| ")]
    words = {term: f"{terms}, {others}".split(", ") for terms, others in rows for term in terms.split(", ")}
    del words["upgrade"]  # of a cluster, not of a lock
    assert "publish" in words
    for path in PATHS:
        section, _, name = path.rpartition("/")
        for word in words.get(name.replace("-", " "), ()):
            assert not_found(f"{section}/{word.replace(' ', '-')}", PATHS).fields.get("nearest") == path, word


@pytest.mark.parametrize(
    ("path", "body", "hint"),
    [
        ("/queue/resume", {}, "false resumes"),
        ("/queue/pause", {"topic": "t"}, "Set consume to true to stop deliveries"),
        ("/queue/purge", {"topic": "t"}, "state, ids or group is required."),
        ("/lock/acquire", {"wait_ms": 5000}, "Did you mean timeout? It is in seconds."),
        ("/queue/consume", {"timeout": 5}, "Did you mean wait_ms? It is in milliseconds."),
    ],
)
def test_refusal_names_alternatives_and_units(node: NodeProcess, path: str, body: Any, hint: str) -> None:
    assert hint in node.post(path, body).body.decode()
