"""Steps that return the objects of a real SDK, and other objects that JSON does not keep."""

import json
import warnings
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any, TypedDict

import msgspec
import pytest
from openai.types.chat import (
    ChatCompletion,
    ChatCompletionChunk,
    ChatCompletionMessage,
    ChatCompletionMessageToolCallUnion,
    ParsedChatCompletion,
)
from openai.types.responses import ResponseFunctionToolCall, ResponseOutputItem, ResponseReasoningItem
from pydantic import BaseModel
from simpul import AsyncSimpul, Job, JobFailed, Reject, current_job
from simpul.api_types import FindRequest, Found
from simpul.testing import SimpulFixture
from simpul.transport.call import call

from tests.client.worker import drained
from tests.harness.network.chat_completions import ChatServer, completion, tool_call

pytestmark = pytest.mark.slow
Log = pytest.LogCaptureFixture
movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
QUESTION = {"model": "m", "messages": [{"role": "user", "content": "Where?"}]}


class City(BaseModel):
    name: str
    country: str = "France"


class Wrapper(BaseModel):
    reply: ChatCompletion


@dataclass
class Turn:
    reply: ChatCompletion


class TurnDict(TypedDict):
    reply: ChatCompletion


class Provider:
    """Responds to every request with `response`."""

    def __init__(self) -> None:
        self.response = completion("Paris")
        self.server = ChatServer(lambda _: self.response)
        self.client = self.server.client()

    def ask(self) -> ChatCompletion:
        return self.client.chat.completions.create(**QUESTION)


@pytest.fixture
def provider() -> Iterator[Provider]:
    provider = Provider()
    with provider.server, provider.client:
        yield provider


def typed(kind: Any, make: Callable[[], Any]) -> Callable[[], Any]:
    def function() -> Any:
        return make()

    function.__annotations__["return"] = kind
    return function


def run_twice(sp: SimpulFixture, body: Callable[[], Any]) -> tuple[Job[Any], list[Any]]:
    """The job, and what `body` has returned in the first run and in a replay."""
    seen = []

    @sp.task("agents", keep=3600)
    def agent() -> None:
        seen.append(body())
        current_job().sleep("nap", 60)

    job = agent.enqueue()
    sp.drain(retry=True)
    sp.advance(60)
    sp.drain(retry=True)
    return job, seen


def stored_result(sp: SimpulFixture, job: Job[Any]) -> Any:
    found = msgspec.json.decode(sp._call(call(FindRequest(topic=job.topic, id=job.id))).body, type=Found)
    return json.loads(bytes(found.journal.steps[0].result))


INVALID_RESPONSES = {
    "unknown finish reason": completion("Paris", finish_reason="eos"),
    "null finish reason": completion("Paris", finish_reason=None),
    "content in parts": completion(message={"role": "assistant", "content": [{"type": "text", "text": "Paris"}]}),
    "message without a role": completion(message={"content": "Paris"}),
    "tool call without a type": completion(tool_calls=[{"id": "1", "function": {"name": "f", "arguments": "{}"}}]),
}


@pytest.mark.parametrize("response", ["valid", *INVALID_RESPONSES])
def test_next_request_is_the_same_as_without_the_step(
    sp: SimpulFixture, provider: Provider, caplog: Log, response: str
) -> None:
    create = provider.client.chat.completions.create

    def follow_up(reply: ChatCompletion) -> Any:
        with warnings.catch_warnings(action="ignore"):  # the SDK warns of the invalid fields that it sends
            create(model="m", messages=[reply.choices[0].message])
        return reply, provider.server.requests[-1].fields

    provider.response = INVALID_RESPONSES.get(response, completion(tool_calls=[tool_call("locate", {})]))
    expected = follow_up(provider.ask())
    _, seen = run_twice(sp, lambda: follow_up(current_job().step("ask", create, **QUESTION)))
    assert seen == [expected, expected]
    assert (len(provider.server.requests), caplog.messages) == (5, [])


CONTAINERS = {
    "alone": (ChatCompletion, lambda reply: reply),
    "list": (list[ChatCompletion], lambda reply: [reply, reply]),
    "tuple": (tuple[int, ChatCompletion], lambda reply: (7, reply)),
    "optional": (ChatCompletion | None, lambda reply: reply),
    "union": (City | ChatCompletionChunk | ChatCompletion, lambda reply: reply),
    "dict": (dict[str, ChatCompletion], lambda reply: {"first": reply}),
    "dataclass": (Turn, Turn),
    "typed dict": (TurnDict, lambda reply: {"reply": reply}),
}


@pytest.mark.each_value
@pytest.mark.parametrize("finish_reason", ["stop", "eos"])
@pytest.mark.parametrize("container", CONTAINERS)
def test_sdk_model_is_read_back_equal_and_without_unset_fields(
    sp: SimpulFixture, provider: Provider, caplog: Log, container: str, finish_reason: str
) -> None:
    kind, contain = CONTAINERS[container]
    provider.response = completion("Paris", finish_reason=finish_reason)
    job, seen = run_twice(sp, lambda: current_job().step("ask", typed(kind, lambda: contain(provider.ask()))))
    assert (len(provider.server.requests), caplog.messages) == (1, [])
    assert seen == [contain(provider.ask())] * 2
    assert "refusal" not in str(stored_result(sp, job))


def test_invalid_member_of_a_tagged_union_keeps_its_class(sp: SimpulFixture) -> None:
    items = [
        ResponseReasoningItem.model_construct(id="1", type="reasoning", summary=[]),
        ResponseFunctionToolCall.model_construct(
            id="2", type="function_call", call_id="c", name="f", arguments="{}", status="finished"
        ),
    ]
    _, seen = run_twice(sp, lambda: current_job().step("ask", typed(list[ResponseOutputItem], lambda: items)))
    assert seen == [items, items]


@pytest.mark.filterwarnings("ignore:Pydantic serializer warnings")
def test_invalid_instance_of_a_subclass_is_built_as_the_declared_class(sp: SimpulFixture, provider: Provider) -> None:
    def ask() -> ChatCompletion:
        return provider.client.chat.completions.parse(**QUESTION, response_format=City)

    provider.response = completion('{"name": "Paris"}', finish_reason="eos")
    assert run_twice(sp, lambda: type(current_job().step("ask", ask)))[1] == [ChatCompletion] * 2


def test_async_step_with_retries_accepts_an_invalid_sdk_model(
    sp: SimpulFixture, asp: AsyncSimpul, provider: Provider
) -> None:
    @asp.task("agents", keep=3600)
    async def agent() -> str:
        async with provider.server.async_client() as client:
            reply = await current_job().retrying().astep("ask", client.chat.completions.create, **QUESTION)
        await current_job().asleep("nap", 60)
        return reply.choices[0].finish_reason

    provider.response = completion("Paris", finish_reason="eos")
    job = sp.enqueue("agents", "agent", keep=3600)
    sp.drain()
    sp.advance(60)
    sp.drain()
    assert (job.result(0), len(provider.server.requests)) == ("eos", 1)


@pytest.mark.filterwarnings("ignore:Pydantic serializer warnings")
def test_bare_parse_fails_and_names_the_ways_out(sp: SimpulFixture, provider: Provider) -> None:
    provider.response = completion('{"name": "Paris"}')
    parse = provider.client.chat.completions.parse
    job, _ = run_twice(sp, lambda: current_job().step("ask", parse, **QUESTION, response_format=City))
    with pytest.raises(JobFailed, match=r"-> ParsedChatCompletion\[City\].*a dict"):
        job.result(0)


def test_parsed_completion_keeps_the_unset_fields_of_the_programs_own_model(
    sp: SimpulFixture, provider: Provider, caplog: Log
) -> None:
    def ask() -> ParsedChatCompletion[City]:
        return provider.client.chat.completions.parse(**QUESTION, response_format=City)

    provider.response = completion('{"name": "Paris"}')
    job, seen = run_twice(sp, lambda: current_job().step("ask", ask).choices[0].message.parsed)
    message = stored_result(sp, job)["choices"][0]["message"]
    assert (seen, caplog.messages) == ([City(name="Paris")] * 2, [])
    assert (message["parsed"], "audio" in message) == ({"name": "Paris", "country": "France"}, False)


class OwnCompletion(ChatCompletion):
    """It inherits `model_construct` from another package."""


@pytest.mark.filterwarnings("ignore:Pydantic serializer warnings")
@pytest.mark.parametrize(
    ("kind", "convert"),
    [
        (City, lambda _: City.model_construct(name=7)),
        (OwnCompletion, lambda reply: OwnCompletion.model_construct(**reply.to_dict(warnings=False))),
        (Wrapper, lambda reply: Wrapper(reply=reply)),
        (ParsedChatCompletion[City], lambda reply: ParsedChatCompletion[City].model_construct(**dict(reply))),
        (ChatCompletion, lambda reply: reply.choices[0].message),
    ],
    ids=["own model", "own subclass", "inside an own model", "generic", "other class"],
)
def test_other_invalid_results_are_rejected_in_every_run(
    sp: SimpulFixture, provider: Provider, kind: Any, convert: Any
) -> None:
    def body() -> None:
        with pytest.raises(Reject, match="does not fit its function's return type"):
            current_job().step("ask", typed(kind, lambda: convert(provider.ask())))

    provider.response = completion("Paris", finish_reason="eos")
    assert run_twice(sp, body)[1] == [None, None]


@pytest.mark.parametrize(
    "kind", [ChatCompletionMessage, ChatCompletionMessageToolCallUnion, ParsedChatCompletion[City]]
)
def test_stored_result_does_not_fit_another_sdk_model_after_a_deploy(
    sp: SimpulFixture, provider: Provider, kind: Any
) -> None:
    kinds = [kind, ChatCompletion]
    provider.response = completion("Paris", finish_reason="eos")
    job, seen = run_twice(sp, lambda: current_job().step("ask", typed(kinds.pop(), provider.ask)))
    assert len(seen) == 1
    assert "does not fit" in str(job.status().reason)


def test_sdk_model_that_would_be_read_as_a_dict_makes_the_job_wait(sp: SimpulFixture, provider: Provider) -> None:
    job, seen = run_twice(sp, lambda: current_job().step("ask", typed(ChatCompletionMessage | dict, provider.ask)))
    assert (seen, len(provider.server.requests)) == ([], 1)
    assert "as dict instead of ChatCompletion" in str(job.status().error)


def test_unannotated_step_and_job_result_keep_the_unset_fields(sp: SimpulFixture, provider: Provider) -> None:
    @sp.task("agents", keep=3600)
    def agent() -> ChatCompletion:
        current_job().step("ask", lambda: provider.ask())  # noqa: PLW0108 - it hides the return type
        return provider.ask()

    job = agent.enqueue()
    sp.drain()
    assert stored_result(sp, job) == job.status().result == provider.ask().model_dump(mode="json")


@pytest.mark.parametrize(
    ("make", "way_out"),
    [
        (lambda client: client.chat.completions.with_raw_response.create(**QUESTION).http_response, "such as a dict"),
        (lambda _: "x" * 300_000, "return a reference"),
    ],
)
def test_result_that_cannot_be_stored_names_the_way_out(
    sp: SimpulFixture, provider: Provider, make: Any, way_out: str
) -> None:
    job, _ = run_twice(sp, lambda: current_job().step("ask", make, provider.client))
    assert way_out in str(job.status().reason)
