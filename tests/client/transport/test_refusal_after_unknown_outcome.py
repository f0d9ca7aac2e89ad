"""A refusal of a retry never says that nothing was changed, unless a script has looked up the request id."""

import asyncio
import inspect
import json
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import pytest
from simpul import AsyncSimpul, NoAnswer, Simpul, SimpulError

from simpul_server import error_registry
from simpul_server.http.problem import problem
from tests.client.transport.scripted_puts import TIMEOUT_S, put_all, store
from tests.harness.network.scripted_server import (
    Request,
    ScriptedServer,
    no_timeouts,  # noqa: F401 - a fixture
    response,
)
from tests.harness.support import PATIENT, NodeProcess, redis_server, running

pytestmark = pytest.mark.usefixtures("no_timeouts")

UNKNOWN_OUTCOME = response(b'{"code":"outcome_unknown","retry":"same-id"}', status="504 Timeout")
REFUSALS = {
    "field_unknown": (error_registry.FieldUnknown(field="new"), "same-id"),
    "field_missing": (error_registry.FieldMissing(field="key"), "same-id"),
    "not_found": (error_registry.NotFound(path="/new"), "same-id"),
    "field_invalid": (error_registry.FieldInvalid(field="kind", reason="is unknown"), "no"),
    "key_unknown": (error_registry.KeyUnknown(), "no"),
    "key_missing": (error_registry.KeyMissing(), "no"),
    "body_too_large": (error_registry.BodyTooLarge(limit_bytes=1024), "no"),
}
"""Each refusal with the node's own text, and the `retry` of a call whose earlier attempt may have been executed."""
WRITES = {
    "increment": lambda sp: sp.increment("a"),
    "evictable put": lambda sp: sp.put("a", 1, ttl=60, evictable=True),
    "put with keep_ttl": lambda sp: sp.put("a", 1, keep_ttl=True),
    "settings": lambda sp: sp.topic("t").configure(key_hold="while_running", max_deliveries=3),
    "numbered signal": lambda sp: sp.job("t", "j").send("item"),
    "rerun": lambda sp: sp.topic("t").rerun(["j"], step="price"),
}


def refusal(code: str) -> bytes:
    status, _, body = problem(REFUSALS[code][0])
    return response(body, status=f"{status} Refused")


def assert_outcome_is_open(error: object, code: str) -> None:
    assert isinstance(error, SimpulError)
    assert (error.code, error.retry, error.fields["retry"]) == (code, REFUSALS[code][1], REFUSALS[code][1])
    assert "An earlier attempt may have been executed." in str(error)
    assert "Nothing was" not in repr(error)


async def completed(result: Any) -> Any:
    return await result if inspect.isawaitable(result) else result


@pytest.fixture
def server() -> Iterator[ScriptedServer]:
    with ScriptedServer(store) as server:
        yield server


@pytest.fixture(params=[Simpul, AsyncSimpul])
async def sp(request: pytest.FixtureRequest, server: ScriptedServer) -> AsyncIterator[Any]:
    client = request.param(server.url, timeout=TIMEOUT_S)
    yield client
    await completed(client.close())


@pytest.mark.parametrize(
    ("write", "code"),
    [*((write, "field_unknown") for write in WRITES), *(("increment", code) for code in [*REFUSALS][1:])],
)
async def test_refused_retry_of_a_single_request_leaves_the_outcome_open(
    sp: Any, server: ScriptedServer, write: str, code: str
) -> None:
    server.script = lambda _: UNKNOWN_OUTCOME if len(server.requests) == 1 else refusal(code)
    with pytest.raises(SimpulError) as refused:
        await completed(WRITES[write](sp))
    assert_outcome_is_open(refused.value, code)
    first, retry = server.requests
    assert first.body == retry.body


async def test_refusal_of_a_first_attempt_is_reported_unchanged(sp: Any, server: ScriptedServer) -> None:
    server.script = lambda _: refusal("field_unknown")
    with pytest.raises(SimpulError, match=r"new is not a field.*Nothing was changed") as refused:
        await completed(WRITES["evictable put"](sp))
    assert (refused.value.retry, len(server.requests)) == ("no", 1)


def refusing_retry_of(field: str, code: str, respond: Callable[[Request], bytes]) -> Callable[[Request], bytes]:
    """Requests with this field get an unknown outcome, and then the refusal."""
    responses = [UNKNOWN_OUTCOME, refusal(code)]
    return lambda request: responses.pop(0) if field in request.fields else respond(request)


@pytest.mark.parametrize("code", ["field_unknown", "field_missing", "not_found", "key_unknown", "body_too_large"])
async def test_refused_retry_of_combined_puts_leaves_each_outcome_open(server: ScriptedServer, code: str) -> None:
    async with AsyncSimpul(server.url, timeout=TIMEOUT_S) as sp:
        await put_all(sp)  # the node offers to combine puts
        server.requests, server.script = [], refusing_retry_of("puts", code, store)
        _, first, second = await put_all(sp)
    assert first is not second
    assert_outcome_is_open(first, code)
    assert_outcome_is_open(second, code)
    assert len(server.requests) == 3, "no put of the group is sent alone"


async def test_messages_of_a_batch_are_not_published_again_after_its_retry_was_refused(server: ScriptedServer) -> None:
    server.script = refusing_retry_of("messages", "field_unknown", lambda _: response(b'{"ok":true,"id":"1"}'))
    async with AsyncSimpul(server.url, timeout=TIMEOUT_S) as sp:
        topic = sp.topic("t")
        results = await asyncio.gather(*map(topic.publish, range(8)), return_exceptions=True)
    errors = [result for result in results if isinstance(result, BaseException)]
    (batch, _) = (request.fields["messages"] for request in server.requests if "messages" in request.fields)
    assert len(errors) == len(batch) > 1
    for error in errors:
        assert_outcome_is_open(error, "field_unknown")


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    folder = tmp_path_factory.mktemp("split")
    with redis_server(folder / "redis") as redis, running([NodeProcess(folder, redis.url, **PATIENT)]) as (node,):
        yield node


def refusing_retry_of_batch(node: NodeProcess, refused: bytes, *, is_executed: bool) -> Callable[[Request], bytes]:
    """A proxy that loses the response to the first batch, and sends its retry to a node with other limits."""
    responses = [UNKNOWN_OUTCOME, refused]

    def respond(request: Request) -> bytes:
        if "messages" in request.fields and responses:
            if is_executed and len(responses) == 2:
                node.ok("/queue/publish", **request.fields)
            return responses.pop(0)
        reply = node.post("/queue/publish", request.fields)
        return response(json.dumps(reply.json).encode(), status=f"{reply.status} Forwarded")

    return respond


def stored_data(node: NodeProcess, topic: str) -> list[int]:
    return sorted(row["message"]["data"] for row in node.ok("/queue/peek", topic=topic, state="ready")["messages"])


SPLITTING_REFUSALS = {
    "node's limit": refusal("body_too_large"),
    "proxy's limit": response(b"<h1>Too large</h1>", status="413 Too Large"),
    "one message": response(
        problem(error_registry.FieldInvalid(field="messages[0].priority", reason="is unknown"))[2], status="422 Refused"
    ),
}
PADDING = {"padding": "x" * 2000}


@pytest.mark.slow
@pytest.mark.parametrize("cause", SPLITTING_REFUSALS)
async def test_parts_of_an_executed_batch_are_not_published_again(
    server: ScriptedServer, node: NodeProcess, tmp_path: Path, cause: str
) -> None:
    server.script = refusing_retry_of_batch(node, SPLITTING_REFUSALS[cause], is_executed=True)
    async with AsyncSimpul(server.url, timeout=TIMEOUT_S) as sp:
        topic = sp.topic(tmp_path.name)
        calls = (topic.publish(number, headers=PADDING) for number in range(8))
        results = await asyncio.gather(*calls, return_exceptions=True)
    assert stored_data(node, tmp_path.name) == list(range(8))
    errors = [result for result in results if isinstance(result, BaseException)]
    assert len(errors) > 1
    assert all("may have been executed" in str(error) for error in errors)


@pytest.mark.slow
@pytest.mark.parametrize("is_executed", [True, False])
async def test_publish_many_splits_a_batch_only_if_its_first_attempt_was_not_executed(
    sp: Any, server: ScriptedServer, node: NodeProcess, tmp_path: Path, is_executed: bool
) -> None:
    server.script = refusing_retry_of_batch(node, refusal("body_too_large"), is_executed=is_executed)
    with pytest.raises(NoAnswer, match="may have been executed") if is_executed else nullcontext():
        await completed(sp.topic(tmp_path.name).publish_many(list(range(8))))
    assert stored_data(node, tmp_path.name) == list(range(8))
