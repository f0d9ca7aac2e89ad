"""An endpoint answers at its own path only, so that what a proxy forbids by path stays forbidden."""

from urllib.parse import quote

import pytest

from simpul_server.catalog import OPERATIONS
from tests.harness.clients.wire import Wire, connected, get, post
from tests.harness.in_process.loop_node import LoopNode

SETTING = {"name": "snapshot_entries", "value": 4096}


@pytest.mark.parametrize(
    "path",
    [
        *("/%63luster%2fsettings", "/%63luster/settings", "/cluster%2Fsettings", "/cluster/%73ettings"),
        *("//cluster/settings", "/cluster//settings", "/cluster/settings/", "/./cluster/settings"),
        *("/x/../cluster/settings", "/x/%2e%2e/cluster/settings", "/Cluster/settings", "/cluster/settings;a"),
        *("/cluster/settings%00", "/cluster\\settings", "http://127.0.0.1//cluster/settings"),
    ],
)
def test_another_way_to_write_a_path_is_not_found(wire: Wire, path: str) -> None:
    wire.send(post(path, SETTING))
    answer = wire.answer()
    assert (answer.status, answer.document["code"]) in [(404, "not_found"), (400, "request_malformed")]


@pytest.mark.parametrize("name", ["a/b", "a b", "ö€😀", "100%", "a?b#c", "{x}:y", "~", "a+b", "'\"<>&", "..", "."])
def test_any_name_can_stand_in_a_path(loop_node: LoopNode, name: str) -> None:
    loop_node.post("/cache/put", {"key": name, "value": 1})
    assert loop_node.get(f"/cache/{quote(name, safe='')}").status == 200
    assert loop_node.get(f"/cache/{quote(name)}").status == 200


def test_an_operation_name_is_a_valid_key_lock_or_topic_name(loop_node: LoopNode) -> None:
    for operation in OPERATIONS:
        package, _, name = operation.path[1:].partition("/")
        if package == "cache":
            loop_node.ok("/cache/put", key=name, value=name)
            assert loop_node.get(operation.path).json == name
        elif field := {"lock": "resource", "queue": "topic"}.get(package):
            assert loop_node.get(operation.path).json[field] == name


def test_a_slash_at_the_end_of_a_path_for_clients_changes_nothing(loop_node: LoopNode) -> None:
    assert loop_node.post("/cache/put/", {"key": "slash/", "value": 1}).status == 200
    assert loop_node.get("/cache/slash/").json == 1, "but it is part of a name"
    assert [loop_node.get(path).status for path in ("/locks/?limit=1", "/health/")] == [200, 200]


@pytest.mark.parametrize("name", [".", ".."])
def test_name_that_browsers_remove_from_a_path_can_be_given_in_the_query(loop_node: LoopNode, name: str) -> None:
    loop_node.ok("/cache/put", key=name, value=name)
    assert loop_node.get(f"/cache/?key={name}").json == name
    assert loop_node.get(f"/lock/?resource={name}&history=1").json["resource"] == name
    assert loop_node.get(f"/queue/?topic={name}").json["topic"] == name


@pytest.mark.parametrize("path", ["/lock/?resource=admin", "/lock/a?resource=..", "/lock/?resource=.&resource=.."])
def test_other_names_cannot_be_given_in_the_query(loop_node: LoopNode, path: str) -> None:
    assert loop_node.get(path).json["code"] == "field_unknown"


@pytest.mark.parametrize("path", ["/lock/%61dmin", "/lock/a%2Db", "/lock/%2e%2E/x", "/queue/%7A", "/cache/%30"])
def test_an_escape_that_a_name_does_not_need_is_refused(wire: Wire, path: str) -> None:
    wire.send(get(path))
    answer = wire.answer()
    assert (answer.status, answer.document["code"]) == (400, "path_escaped")
    assert answer.document["escape"] in path


@pytest.mark.parametrize("path", ["/lock/100%", "/lock/%zz", "/lock/%4", "/lock/%%41"])
def test_invalid_percent_escape_is_refused(wire: Wire, path: str) -> None:
    wire.send(get(path))
    assert wire.answer().document["code"] == "path_escaped"


@pytest.mark.parametrize(
    ("request_line", "nearest"),
    [
        ("POST /lock/acquire/no/such", "/lock/acquire"),
        ("POST /lock/aquire", "/lock/acquire"),
        ("POST /queue/purge/", "/queue/purge"),
        ("GET /metrics/", "/metrics"),
        ("POST /Cache/Put", "/cache/put"),
        ("POST /lock/some-lock", None),
        ("GET /helth", "/health"),
        ("GET /nothing/like/it", None),
        ("POST /" + "x" * 10_000, None),
    ],
)
def test_a_typo_in_a_path_is_not_found_and_the_nearest_endpoint_is_named(
    loop_node: LoopNode, request_line: str, nearest: str | None
) -> None:
    with connected(loop_node.port) as wire:
        wire.send(f"{request_line} HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n{{}}".encode())
        status, _, document = wire.answer()
    assert (status, document["code"], document.get("nearest")) == (404, "not_found", nearest)
    assert (nearest or "no endpoint") in document["detail"]
    assert len(document["detail"]) < 1_000
