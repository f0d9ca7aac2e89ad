"""The API document is the API: equal to the routes and types, and every request made from it is answered."""

import re
from typing import Any

import pytest
import schemathesis
import yaml
from hypothesis import HealthCheck, assume, given, settings
from schemathesis import GenerationMode
from schemathesis.checks import not_a_server_error
from schemathesis.specs.openapi.checks import (
    content_type_conformance,
    response_schema_conformance,
    status_code_conformance,
)

from simpul_server.catalog import OPERATIONS, READS, SECTIONS
from simpul_server.http.api_document.openapi import document
from tests.harness.suite.release_tier import cases
from tests.harness.support import ROOT, NodeProcess, call

CHECKS = [not_a_server_error, status_code_conformance, content_type_conformance, response_schema_conformance]


@pytest.fixture(scope="module")
def committed() -> Any:
    # Eight times as fast as the loader in Python.
    return yaml.load((ROOT / "docs/api_spec.yaml").read_text(), yaml.CSafeLoader)


@pytest.fixture(scope="module")
def operations(committed: Any) -> dict[str, Any]:
    results: Any = schemathesis.openapi.from_dict(committed).get_all_operations()
    return {found.ok().path: found.ok() for found in results}


def test_the_committed_document_is_the_one_made_from_routes_and_types(committed: Any) -> None:
    assert committed == document(SECTIONS)


def test_the_node_serves_the_committed_document(node: NodeProcess, committed: Any) -> None:
    served = node.get("/openapi.json").json
    assert [server["url"] for server in served["servers"]] == [node.url]
    assert served | {"servers": committed["servers"]} == committed


@pytest.mark.parametrize("headers", [{"Host": "localhost"}, {"X-Forwarded-Proto": "https"}])
def test_server_url_is_relative_behind_a_proxy(node: NodeProcess, headers: dict[str, str]) -> None:
    assert call(f"{node.url}/openapi.json", headers=headers).json["servers"][0]["url"] == "."


def _paths() -> list[str]:
    """All but the document's own path, which schemathesis leaves out and another test compares byte for byte, and the
    stream of events, which does not end: test_events.py and test_bad_input.py are about that one. After the last, all
    other tests would need keys."""
    paths = [*(one.path for one in OPERATIONS), *(one.path for one in READS)]
    return [
        path for path in paths if path not in ("/openapi.json", "/events", "/access/enforce-keys", "/queue/consume")
    ]


MAIN_PATHS = ("/lock/acquire", "/lock/release", "/queue/publish", "/queue/ack", "/cache/put", "/cache/get")


@pytest.mark.slow
@pytest.mark.parametrize("path", cases(_paths(), in_ci=MAIN_PATHS))
def test_generated_requests_get_no_5xx_and_no_undocumented_response(
    node: NodeProcess, operations: dict[str, Any], path: str
) -> None:
    operation, used_ids = operations[path], set()

    @settings(max_examples=15, deadline=None, derandomize=True, database=None, suppress_health_check=list(HealthCheck))
    @given(case=operation.as_strategy() | operation.as_strategy(generation_mode=GenerationMode.NEGATIVE))
    def every_request_is_answered(case: Any) -> None:
        if path == "/lock/acquire" and isinstance(case.body, dict):
            # Names repeat from case to case, and what one holds the next would wait for.
            case.body.setdefault("timeout", 0)
            assume(not isinstance(case.body["timeout"], int | float) or case.body["timeout"] <= 0)
        if isinstance(case.body, dict) and re.fullmatch(r"\d+(\.0)?", str(case.body.get("wait_ms"))):
            case.body["wait_ms"] = 1  # nothing will come
        if isinstance(case.body, dict) and isinstance(request_id := case.body.get("request_id"), str):
            # An id that repeats with other keys lets only a part of a batch be done, which is outcome_unknown.
            if request_id in used_ids:
                del case.body["request_id"]
            used_ids.add(request_id)
        case.call_and_validate(base_url=node.url, checks=CHECKS)

    every_request_is_answered()
