"""The program of the page on agents, with real SDKs, worker processes and a browser behind nginx.

The tests move the node's time.
"""

import json
import socket
import time
from collections.abc import Iterator
from contextlib import closing
from email.utils import formatdate
from functools import partial
from typing import Any
from uuid import uuid4

import httpx2
import pytest
from playwright.sync_api import Browser, Page, Route, expect
from simpul import Job, JobFailed
from simpul.testing import SimpulFixture
from simpul.testing.server import server

from tests.docs.agents.project import PAST_VISIBILITY_S, WEB, WORKER, Model, OpenResponse, Project
from tests.harness.clients.browser import TIMEOUT_MS, chromium
from tests.harness.network.chat_completions import bad_request, completion, rate_limited, stream, tool_call
from tests.harness.network.nginx import running_nginx
from tests.harness.network.scripted_server import SILENCE, Script, json_response
from tests.harness.support import DEADLINE_S, free_port, wait_until

pytestmark = pytest.mark.slow
PROMPT = "Be brief."
QUESTION = "Refund my orders"
APPROVAL = "1.1 Refund order=7 cents=500?"
RECORD_SOURCES = """
window.sources = [];
window.EventSource = class extends EventSource {
  constructor(url) {
    super(url);
    sources.push(this);
  }
};
"""


@pytest.fixture(scope="module")
def node_url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with server(tmp_path_factory.mktemp("node")) as url:
        yield url


@pytest.fixture(scope="module")
def sp(node_url: str) -> Iterator[SimpulFixture]:
    with pytest.MonkeyPatch.context() as patch, SimpulFixture(node_url) as client:
        patch.setattr("simpul.common.clock.moved_s", 0.0)
        yield client


@pytest.fixture(scope="module")
def model() -> Iterator[Model]:
    model = Model()
    with model:
        yield model


@pytest.fixture(scope="module")
def project(
    tmp_path_factory: pytest.TempPathFactory, node_url: str, sp: SimpulFixture, model: Model
) -> Iterator[Project]:
    with closing(Project(tmp_path_factory.mktemp("agent"), node_url, model)) as project:
        yield project


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory, project: Project) -> Iterator[str]:
    """The URL of an nginx with default settings in front of the web server."""

    def is_listening() -> bool:
        with socket.create_connection(("127.0.0.1", port)):
            return True

    port = free_port()
    conf = f"server {{ listen 127.0.0.1:{port}; location / {{ proxy_pass {project.url}; }} }}"
    with running_nginx(tmp_path_factory.mktemp("nginx"), conf, is_listening):
        yield f"http://127.0.0.1:{port}"


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with chromium() as running:
        yield running


@pytest.fixture(autouse=True)
def reset(project: Project, model: Model, sp: SimpulFixture) -> None:
    model.requests.clear()
    model.responses.clear()
    project.prompt.write_text(PROMPT)
    project.ledger.write_text("")
    sp.reset_rate_limit("model:ada", per=3600)
    project.serve()


@pytest.fixture
def page(browser: Browser, site: str) -> Iterator[Page]:
    """Ada's tab. An uncaught error fails the test."""
    errors: list[str] = []
    with browser.new_context() as context:
        context.set_default_timeout(TIMEOUT_MS)
        context.add_cookies([{"name": "user", "value": "ada", "url": site}])
        context.add_init_script(RECORD_SOURCES)
        page = context.new_page()
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.goto(site)
        yield page
    assert errors == []


@pytest.fixture
def ada(project: Project) -> Iterator[httpx2.Client]:
    with client_of("ada", project) as client:
        yield client


def client_of(user: str, project: Project) -> httpx2.Client:
    return httpx2.Client(base_url=project.url, cookies={"user": user}, timeout=DEADLINE_S, trust_env=False)


def reply(*tokens: str, refunds: tuple[int, ...] = ()) -> Script:
    calls = [
        tool_call("Refund", {"order": order, "cents": 500}, f"call-{index}") for index, order in enumerate(refunds)
    ]
    return partial(stream, tokens=tokens, tool_calls=calls)


def ask_in_browser(page: Page, sp: SimpulFixture) -> Job[Any]:
    """Clicks twice before the first response can arrive."""
    page.get_by_label("Question").fill(QUESTION)
    page.evaluate("ask.click(); ask.click()")
    expect(page.locator("#state")).not_to_be_empty()
    return sp.job("chats", f"ada:{page.url.partition('#')[2]}")


def ask_over_http(ada: httpx2.Client, sp: SimpulFixture) -> tuple[str, Job[Any]]:
    chat_id = uuid4()
    ada.put(f"/chats/{chat_id}", json=QUESTION).raise_for_status()
    return f"/chats/{chat_id}", sp.job("chats", f"ada:{chat_id}")


def wait_until_delayed(job: Job[Any]) -> None:
    wait_until(lambda: job.status().state == "delayed", "the job's suspension")


def used_quota(sp: SimpulFixture) -> int:
    return 100 - sp.rate_limit("model:ada", limit=100, per=3600, cost=0).remaining


def expect_end(page: Page, state: str, answer: str = "") -> None:
    expect(page.locator("#state")).to_have_text(state)
    expect(page.locator("#answer")).to_have_text(answer)
    page.wait_for_function("sources.every((source) => source.readyState === EventSource.CLOSED)")
    expect(page.locator("#answer")).to_have_text(answer)


def test_each_tool_call_needs_its_own_approval_and_replays_repeat_nothing(
    page: Page, sp: SimpulFixture, model: Model, project: Project
) -> None:
    model.responses += [reply("Checking.", refunds=(7, 8, 7)), reply("<b>Two</b>", " refunds.")]
    job = ask_in_browser(page, sp)
    rows = page.locator("fieldset")
    expect(rows).to_contain_text([APPROVAL])
    assert project.refunds() == []
    project.prompt.write_text("A new prompt.")

    rows.first.get_by_text("Approve").dblclick()
    expect(rows.nth(1)).to_contain_text("order=8")
    expect(rows.first.get_by_text("Approve")).to_be_disabled()
    page.reload()
    expect(page.locator("#answer")).to_have_text("Checking.")
    rows.filter(has_text="order=8").get_by_text("Decline").click()
    rows.filter(has_text="1.3 Refund").get_by_text("Approve").click()

    expect_end(page, "done", "<b>Two</b> refunds.")
    first, second = project.refunds()
    assert first[:3] == second[:3] == ("ada", 7, 500)
    assert first.key != second.key
    assert model.tool_results == ["refunded 7", "declined", "refunded 7"]
    system, user, assistant, *results = model.last_messages
    assert (system["content"], user["content"]) == (PROMPT, QUESTION)
    assert assistant.keys() == {"role", "content", "tool_calls"}
    assert assistant["tool_calls"][0] == tool_call("Refund", {"order": 7, "cents": 500}, "call-0")
    assert [result["tool_call_id"] for result in results] == ["call-0", "call-1", "call-2"]
    assert (len(model.requests), used_quota(sp), job.status().attempts) == (2, 2, 1)


@pytest.mark.release
def test_text_is_exact_after_a_reload_and_after_kills_of_worker_and_web_server(
    page: Page, sp: SimpulFixture, model: Model, project: Project
) -> None:
    interrupted, repeated = OpenResponse("<i>First</i>"), OpenResponse("Second")
    model.responses += [reply("Checking.", refunds=(7,)), interrupted, repeated]
    job = ask_in_browser(page, sp)
    answer = page.locator("#answer")
    page.get_by_text("Approve").click()
    expect(answer).to_have_text("Checking. <i>First</i>")
    page.reload()
    interrupted.send(" try")
    expect(answer).to_have_text("Checking. <i>First</i> try")

    project.kill(WORKER)
    project.kill(WEB)
    interrupted.finish()
    sp.advance(PAST_VISIBILITY_S)
    project.serve()
    expect(answer).to_have_text("Checking. Second")
    repeated.finish()

    expect_end(page, "done", "Second")
    assert [refund.order for refund in project.refunds()] == [7]
    assert (len(model.requests), used_quota(sp), job.status().attempts) == (3, 3, 2)


def test_text_continues_after_a_502_and_a_gap_and_the_result_is_complete(
    page: Page, sp: SimpulFixture, model: Model
) -> None:
    response, oversized = OpenResponse("before"), "x" * 17_000
    model.responses.append(response)
    page.route("**/events*", lambda route: route.fulfill(status=502), times=1)
    ask_in_browser(page, sp)
    expect(page.locator("#answer")).to_have_text("before")
    response.send(oversized)
    expect(page.locator("#answer")).to_have_text("[…]")
    response.send("after")
    expect(page.locator("#answer")).to_have_text("[…] after")
    response.finish()
    expect_end(page, "done", f"before{oversized}after")


def test_retry_of_a_step_removes_the_mark_of_its_gap(page: Page, sp: SimpulFixture, model: Model) -> None:
    retried = OpenResponse("whole")
    model.responses += [partial(stream, tokens=["x" * 17_000, "part"], finish_reason=None), retried]
    ask_in_browser(page, sp)
    expect(page.locator("#answer")).to_have_text("whole")
    retried.finish()
    expect_end(page, "done", "whole")


def test_text_stays_if_the_result_was_dropped(page: Page, sp: SimpulFixture, model: Model) -> None:
    def drop_result(route: Route) -> None:
        status = route.fetch().json()
        route.fulfill(json=status | {"result": None})

    model.responses.append(reply("Paid ", "answer"))
    page.route("**/chats/*", lambda route: drop_result(route) if route.request.method == "GET" else route.fallback())
    ask_in_browser(page, sp)
    expect_end(page, "done", "Paid answer")


def test_text_of_earlier_turns_stays_if_the_job_fails(page: Page, sp: SimpulFixture, model: Model) -> None:
    model.responses += [partial(stream, tokens=["Checking."], tool_calls=[tool_call("Charge", {})]), bad_request("no")]
    ask_in_browser(page, sp)
    expect_end(page, "dead", "Checking.")


@pytest.mark.release
def test_approve_works_while_seven_tabs_await_approval(
    page: Page, sp: SimpulFixture, model: Model, project: Project
) -> None:
    model.responses += [reply("Checking.", refunds=(7,)), reply("Done.")]
    ask_in_browser(page, sp)
    for _ in range(6):
        tab = page.context.new_page()
        tab.goto(page.url)
        expect(tab.locator("#answer")).to_have_text("Checking.")
    page.get_by_text("Approve").click()
    expect_end(page, "done", "Done.")
    assert len(project.refunds()) == 1


def test_text_continues_after_a_silent_model_has_freed_the_connection(
    page: Page, sp: SimpulFixture, model: Model
) -> None:
    response = OpenResponse("Let me think.")
    model.responses.append(response)
    ask_in_browser(page, sp)
    expect(page.locator("#answer")).to_have_text("Let me think.")
    page.wait_for_function("sources[0].readyState === EventSource.CLOSED")
    response.send(" Yes.")
    expect(page.locator("#answer")).to_have_text("Let me think. Yes.")
    response.finish()
    expect_end(page, "done", "Let me think. Yes.")


def test_cancel_button_keeps_the_text_and_closes_the_request_to_the_model(
    page: Page, sp: SimpulFixture, model: Model
) -> None:
    response = OpenResponse("Once upon")
    model.responses.append(response)
    ask_in_browser(page, sp)
    expect(page.locator("#answer")).to_have_text("Once upon")
    page.get_by_role("button", name="Cancel").click()
    expect_end(page, "cancelled", "Once upon")
    page.reload()
    expect_end(page, "cancelled", "Once upon")
    (request,) = model.requests
    request.connection.settimeout(DEADLINE_S)
    assert request.connection.recv(1) == b""
    response.finish()


def test_endless_tool_calls_fail_the_job_before_the_calls_of_the_tenth_turn(
    page: Page, sp: SimpulFixture, model: Model, project: Project
) -> None:
    model.responses += [partial(stream, tool_calls=[tool_call("Charge", {"order": 7, "cents": 500})])] * 9
    model.responses.append(reply(refunds=(7,)))
    job = ask_in_browser(page, sp)
    expect_end(page, "dead")
    assert job.status().reason == "too many turns"
    assert (len(model.requests), set(model.tool_results), project.refunds()) == (10, {"unknown tool"}, [])


def test_only_the_owner_reads_and_decides_and_only_while_the_job_waits(
    ada: httpx2.Client, sp: SimpulFixture, model: Model, project: Project
) -> None:
    model.responses.append(reply("Checking.", refunds=(7, 8)))
    path, job = ask_over_http(ada, sp)
    wait_until_delayed(job)
    approval = {"name": APPROVAL, "approved": True}
    next_approval = {"name": "1.2 Refund order=8 cents=500?", "approved": True}
    with client_of("bob", project) as bob, bob.stream("GET", f"{path}/events") as events:
        responses = [bob.get(path), events, bob.patch(path, json=approval)]
        assert [response.status_code for response in responses] == [404] * 3
        assert bob.delete(path).json() is False

    assert ada.patch(path, json=next_approval).json() is False
    assert ada.patch(path, json=approval | {"approved": False}).json() is True
    assert ada.patch(path, json=approval).json() is False
    wait_until(lambda: job.status().steps.get(next_approval["name"]) == "waiting", "the second approval")
    assert ada.delete(path).json() is True
    assert ada.patch(path, json=next_approval).json() is False
    assert "Checking." in ada.get(f"{path}/events").text
    assert (job.status().state, project.refunds()) == ("cancelled", [])


def test_role_in_every_chunk_is_sent_back_once(ada: httpx2.Client, sp: SimpulFixture, model: Model) -> None:
    model.responses += [partial(stream, tool_calls=[tool_call("Charge", {})], repeats_role=True), reply("Sorry.")]
    _, job = ask_over_http(ada, sp)
    job.result(DEADLINE_S)
    assert [message["role"] for message in model.last_messages] == ["system", "user", "assistant", "tool"]


def test_events_resume_after_the_last_event_id(ada: httpx2.Client, sp: SimpulFixture, model: Model) -> None:
    model.responses.append(reply("one", "two\n\n", "three"))
    path, _ = ask_over_http(ada, sp)

    def read_field(prefix: str, headers: dict[str, str]) -> list[str]:
        lines = ada.get(f"{path}/events", headers=headers).text.splitlines()
        return [line.removeprefix(prefix) for line in lines if line.startswith(prefix)]

    *_, id_of_one, _, _ = read_field("id: ", {})
    rest = read_field("data: ", {"Last-Event-ID": id_of_one})
    assert [json.loads(data)["value"] for data in rest] == ["two\n\n", "three"]


def test_approval_times_out_after_a_day(ada: httpx2.Client, sp: SimpulFixture, model: Model, project: Project) -> None:
    model.responses += [reply(refunds=(7,)), reply("Sorry.")]
    _, job = ask_over_http(ada, sp)
    wait_until_delayed(job)
    sp.advance(86400)
    assert job.result(DEADLINE_S) == "Sorry."
    assert (model.tool_results, project.refunds()) == (["not approved in time"], [])


def test_text_that_reaches_the_token_limit_is_the_result(ada: httpx2.Client, sp: SimpulFixture, model: Model) -> None:
    model.responses.append(partial(stream, tokens=["Once ", "upon"], finish_reason="length"))
    _, job = ask_over_http(ada, sp)
    assert (job.result(DEADLINE_S), len(model.requests)) == ("Once upon", 1)


@pytest.mark.parametrize(
    ("status", "headers"),
    [
        (429, "Retry-After: 1200"),
        (429, "Retry-After: 1200.0"),
        (429, "Retry-After: {date}"),
        (429, "retry-after-ms: 1200000; Retry-After: 1"),
        (429, "retry-after-ms: soon; Retry-After: 1200"),
        (503, "Retry-After: 1200"),
        (408, "retry-after-ms: 1200000"),
    ],
)
def test_refusal_suspends_the_job_for_retry_after(
    ada: httpx2.Client, sp: SimpulFixture, model: Model, status: int, headers: str
) -> None:
    lines = headers.format(date=formatdate(time.time() + 1200, usegmt=True)).split("; ")
    model.responses += [json_response({"error": {"message": "Busy"}}, *lines, status=status), reply("Hello.")]
    _, job = ask_over_http(ada, sp)
    wait_until_delayed(job)
    sp.advance(600)
    assert (job.status().state, len(model.requests)) == ("delayed", 1)
    sp.advance(600)
    assert job.result(DEADLINE_S) == "Hello."
    assert job.status().attempts == 1


def test_exhausted_quota_delays_the_job_without_using_an_attempt(
    ada: httpx2.Client, sp: SimpulFixture, model: Model
) -> None:
    model.responses.append(reply("Hello."))
    assert sp.rate_limit("model:ada", limit=100, per=3600, cost=100)
    _, job = ask_over_http(ada, sp)
    wait_until_delayed(job)
    assert (model.requests, job.status().steps) == ([], {"prompt": "done"})
    sp.advance(7200)
    assert job.result(DEADLINE_S) == "Hello."
    assert job.status().attempts == 1


@pytest.mark.parametrize(
    "failure",
    [
        pytest.param(rate_limited("Thu, 01 Jan 2026 00:00:00 GMT"), id="429 with a past date"),
        pytest.param(rate_limited("nan"), id="429 with an invalid delay"),
        pytest.param(partial(stream, tokens=["Hel"], finish_reason=None), id="truncated stream"),
        pytest.param(partial(stream, tool_calls=[tool_call("Refund", {"order": 7, "cents": -1})]), id="bad arguments"),
    ],
)
def test_transient_failure_is_retried_by_the_step_and_not_by_the_sdk(
    ada: httpx2.Client, sp: SimpulFixture, model: Model, failure: bytes | Script
) -> None:
    model.responses += [failure, reply("Hello.")]
    _, job = ask_over_http(ada, sp)
    assert job.result(DEADLINE_S) == "Hello."
    assert (used_quota(sp), job.status().attempts) == (2, 1)


@pytest.mark.parametrize(
    "failure",
    [
        pytest.param(bad_request("the context is too long"), id="400"),
        pytest.param(partial(stream, finish_reason="length"), id="token limit without text"),
        pytest.param(
            partial(reply("Checking.", refunds=(7,)), finish_reason="length"), id="token limit in a tool call"
        ),
        pytest.param(partial(stream, tokens=["Hel"], finish_reason="content_filter"), id="content filter"),
    ],
)
def test_permanent_failure_ends_job_and_events_without_a_retry(
    ada: httpx2.Client, sp: SimpulFixture, model: Model, failure: bytes | Script
) -> None:
    model.responses.append(failure)
    path, job = ask_over_http(ada, sp)
    assert ada.get(f"{path}/events").is_success
    with pytest.raises(JobFailed):
        job.result(0)
    assert len(model.requests) == 1


def test_pydantic_ai_adapter_repeats_only_failed_and_interrupted_steps(
    sp: SimpulFixture, model: Model, project: Project
) -> None:
    worker = "simpul worker pydantic_tasks"
    calls = [tool_call("refund", {"order": order}, f"call-{order}") for order in (7, 8)]
    model.responses += [
        bad_request("the job is suspended in a model request"),
        completion(tool_calls=calls),
        completion("700"),
        completion("not a number, so the job is suspended in a tool call"),
        SILENCE,
        completion("800"),
        completion("Done."),
    ]
    job = sp.enqueue("support", "answer", [QUESTION], keep=3600)
    project.start(worker)
    wait_until(lambda: len(model.requests) == 5, "the request without a response")
    project.kill(worker)
    sp.advance(PAST_VISIBILITY_S)
    project.start(worker)
    wait_until(lambda: job.status().steps.get("reviewed") == "waiting", "the job's suspension")
    job.signal("reviewed")

    assert job.result(DEADLINE_S) == "Done."
    assert [(refund.order, refund.cents) for refund in project.refunds()] == [(7, 700), (8, 800)]
    assert (len(model.requests), model.tool_results) == (7, ["refunded 7", "refunded 8"])
    assert "support__model.request 1" in job.status().steps, "a change of the model must rename no step"


def test_deploy_that_adds_an_argument_to_the_tool_repeats_no_approval_or_refund(
    ada: httpx2.Client, sp: SimpulFixture, model: Model, project: Project
) -> None:
    model.responses += [reply(refunds=(7, 8)), reply("Done.")]
    _, job = ask_over_http(ada, sp)
    next_approval = "1.2 Refund order=8 cents=500?"
    job.signal(APPROVAL, True)
    wait_until(lambda: job.status().steps.get(next_approval) == "waiting", "the second approval")
    source, field = project.assistant.read_text(), "    cents: PositiveInt\n"
    assert field in source
    project.kill(WORKER)
    project.assistant.write_text(source.replace(field, f"{field}    note: str | None = None\n"))
    try:
        project.start(WORKER)
        job.signal(next_approval, True)
        assert job.result(DEADLINE_S) == "Done."
    finally:
        project.kill(WORKER)
        project.assistant.write_text(source)
    assert [refund.order for refund in project.refunds()] == [7, 8]
