"""Until the activation, new nodes call the scripts of the last release, and must serve every request of its clients."""

import json
from pathlib import Path
from typing import Any

import pytest

from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.bundle import ScriptSet
from simpul_server.store.scripts.script_call import commands_of
from tests.harness.nodes.edited_releases import active, upgrade
from tests.harness.nodes.releases import LATEST, Release, require_commit
from tests.harness.operation_examples import prepare
from tests.harness.support import PATIENT, ROOT, NodeProcess, RedisServer, running

pytestmark = pytest.mark.slow

NEW_SCRIPTS: set[str] = {
    "cache.get_copies_across",
    "cache.increment_combined",
    "queue.force_redrive",
    "queue.key_pauses",
    "queue.replace_schedule",
}
"""Scripts that the last release lacks. List one only if no request of that release needs it."""
NEW_ARGUMENTS: set[tuple[str, str]] = {
    ("queue.collect_children", "skips_running"),
    ("queue.configure", "declaration"),
    ("queue.configure_keys", "pauses"),
    ("queue.nack", "pause_key"),
    ("queue.move_in", "force"),
    ("queue.search", "key"),
    ("queue.step", "cleanups"),
    ("queue.step", "pivot"),
    ("queue.step", "sent"),
    ("queue.steps", "scoped"),
    ("queue.stop_children", "times_wait"),
}
"""Arguments that the last release lacks, with their scripts. List one only if its requests work without it."""
REMOVED_ARGUMENTS: set[tuple[str, str]] = {("queue.stop_awaiting_cleanup", "not_before_ms")}
"""Arguments that only the last release has. List one only if it came last, and its script has no operation's name."""
INSERTED_ARGUMENTS: set[tuple[str, str]] = {("queue.move_in", "force")}
"""New arguments that precede repeated ones. List one only if its script has no operation's name."""

_PRINT_SCRIPTS = """
import sys
from PACKAGE.store.lua_build import bundle
sys.stdout.buffer.write(bundle.pack(bundle.shipped()))
"""
_PRINT_EXAMPLES = """
import json, sys
sys.path.insert(0, RELEASE_TREE)
from tests.harness.operation_examples import DATA_OPERATIONS, example_of
from PACKAGE.catalog import OPERATIONS
chosen = [operation for operation in OPERATIONS if operation in DATA_OPERATIONS or operation.path == "/atomic"]
first = [(operation.path, example_of(operation)) for operation in chosen]
others = [(operation.path, example.request) for operation in chosen for example in operation.examples[1:]]
print(json.dumps(first + others))
"""


@pytest.fixture(scope="module")
def release(tmp_path_factory: pytest.TempPathFactory) -> Release:
    require_commit(LATEST)
    return Release(LATEST, tmp_path_factory.mktemp("release"))


@pytest.fixture(scope="module")
def released_set(release: Release) -> ScriptSet:
    return bundle.unpack(release.run(_PRINT_SCRIPTS))


def test_every_script_can_be_called_in_the_version_of_the_last_release(released_set: ScriptSet) -> None:
    own, released = bundle.shipped().scripts, released_set.scripts
    assert own.keys() - released.keys() == NEW_SCRIPTS
    new_arguments = set()
    for name in own.keys() & released.keys():
        commands_of(own[name], released[name])  # raises Unfit, as for a new value of a reply that is not optional
        released_arguments = {argument.name for argument in released[name].args}
        new_arguments |= {(name, arg.name) for arg in own[name].args if arg.name not in released_arguments}
    assert new_arguments == NEW_ARGUMENTS


def test_new_arguments_of_scripts_follow_those_of_the_last_release(released_set: ScriptSet) -> None:
    """An EVALSHA call that was written for that release passes its arguments by position."""
    own, released = bundle.shipped().scripts, released_set.scripts
    for name in sorted(own.keys() & released.keys()):
        released_arguments = [argument.name for argument in released[name].args]
        if released_arguments and (name, released_arguments[-1]) in REMOVED_ARGUMENTS:
            released_arguments.pop()
        own_arguments = [arg.name for arg in own[name].args if (name, arg.name) not in INSERTED_ARGUMENTS]
        assert own_arguments[: len(released_arguments)] == released_arguments, name


def send(node: NodeProcess, path: str, request: dict[str, Any]) -> tuple[int, str | None, set[str]]:
    """The status, the error code and the field names of the response to an example."""
    without_waits = {field: 0 for field in ("timeout", "wait_ms") if field in request}
    response = node.post(path, prepare(node, path, request | without_waits))
    return response.status, response.json.get("code"), set(response.json)


def test_examples_of_the_last_release_get_the_same_responses_before_the_activation(
    tmp_path: Path, server: RedisServer, release: Release, released_set: ScriptSet
) -> None:
    examples = json.loads(release.run(_PRINT_EXAMPLES))
    node = release.install(NodeProcess(tmp_path, server.url, **PATIENT))
    with running([node]):
        expected = [send(node, path, request) for path, request in examples]
        node.command = NodeProcess.command
        upgrade(node, ROOT)
        for (path, request), (status, code, fields) in zip(examples, expected, strict=True):
            new_status, new_code, new_fields = send(node, path, request)
            assert (new_status, new_code, fields - new_fields) == (status, code, set()), (path, request)
        node.ok("/queue/publish", topic="keyed", messages=[{"id": key, "data": 1, "key": key} for key in "ab"])
        assert [match["id"] for match in node.ok("/queue/search", topic="keyed", key="b")["messages"]] == ["b"]
        assert active(node) == released_set.version
    paths = {path for path, _ in examples}
    accepted = {path for (path, _), (status, _, _) in zip(examples, expected, strict=True) if status == 200}
    assert paths - accepted <= {"/atomic"}
