"""One request until its answer, without a server: which answers are repeated, where, and after what pause."""

import os
import re
import tomllib
from collections.abc import Callable
from pathlib import Path
from socket import gaierror
from typing import Any

import msgspec
import pytest
from simpul import LockHeld, LockLost, NoAnswer, SimpulError
from simpul.common.clock import steady_s
from simpul.errors import BY_CODE
from simpul.transport.call import Call, Reply
from simpul.transport.nodes import FIRST_REFRESH_S, NODE_FILE, REFRESH_EVERY_S, Nodes, addresses, nodes_at
from simpul.transport.retry_policy import RESPONSE_TIMEOUT_S, Exchange

from simpul_server import error_registry
from simpul_server.http.problem import problem
from tests.client.transport.refusals import URLS, refuse
from tests.harness.support import ROOT

INCREMENT = Call("/cache/increment", b"{}")
ERROR_TEXTS = tomllib.loads((ROOT / "lua/errors.toml").read_text())


def exchange(call: Call | None = None, timeout_s: float = 10.0) -> Exchange:
    return Exchange(Nodes(URLS), call or Call("/cache/get", b"{}"), timeout_s)


def bad_gateway(one: Exchange) -> Any:
    return one.on_response(502, None, b"<html>Bad Gateway</html>")


def test_reply_has_the_send_time_and_whether_the_request_was_a_retry() -> None:
    one = exchange()
    one.begin()
    one.failed("cut off")
    one.begin()
    assert one.on_response(200, None, b"{}") == Reply(b"{}", one.sent_at, is_repeat=True)


def test_request_that_reached_no_node_before_is_not_marked_as_a_retry() -> None:
    """Otherwise the refused release of a lock that was lost would count as done by the first request."""
    one = exchange()
    one.begin()
    one.failed(ConnectionRefusedError(), was_sent=False)
    one.begin()
    with pytest.raises(LockLost) as refused:
        refuse(one, "lock_lost")
    assert not refused.value.is_repeat


@pytest.mark.parametrize("code", ["lock_held", "lock_lost", "topic_full", "field_invalid"])
def test_definitive_refusal_is_raised_without_a_retry(code: str) -> None:
    one = exchange()
    one.begin()
    with pytest.raises(BY_CODE[code]) as refused:
        refuse(one, code)
    assert refused.value.code == code


@pytest.mark.parametrize(
    "fail",
    [
        lambda one: one.failed(ConnectionRefusedError()),
        lambda one: refuse(one, "no_delegation"),
        lambda one: refuse(one, "store_unavailable"),
        lambda one: refuse(one, "script_absent"),
        lambda one: refuse(one, "outcome_unknown"),
        bad_gateway,
    ],
    ids=["no answer", "no_delegation", "store_unavailable", "script_absent", "outcome_unknown", "a proxy"],
)
def test_each_other_node_is_asked_at_once_and_then_there_are_growing_pauses(fail: Callable[[Exchange], object]) -> None:
    one = exchange(timeout_s=100)
    asked, pauses = [], []
    for _ in range(15):
        asked.append(one.begin()[0])
        fail(one)
        pauses.append(one.pause_s)
    assert set(asked[:3]) == set(URLS)
    assert [pause > 0 for pause in pauses] == [False, False, True] * 5
    assert max(pauses[:3]) < min(pauses[14:])
    assert pauses[14] <= 1.0


@pytest.mark.parametrize(("code", "others"), [("store_busy", 2), ("quota_exceeded", 0)])
def test_retry_after_is_obeyed_once_no_other_node_can_help(code: str, others: int) -> None:
    one = exchange()
    for _ in range(others):
        one.begin()
        refuse(one, code, retry_after="2")
        assert one.pause_s == 0
    node = one.begin()[0]
    assert refuse(one, code, retry_after="2") is None
    assert 2 <= one.pause_s <= 3
    assert one.begin()[0] == node


@pytest.mark.parametrize("retry_after", ["Wed, 21 Oct 2031 07:28:00 GMT", "nan", "-1"])
def test_a_retry_after_without_a_number_of_seconds_counts_as_one(retry_after: str) -> None:
    one = exchange()
    one.begin()
    refuse(one, "quota_exceeded", retry_after)
    assert 1 <= one.pause_s <= 1.5


def test_permanent_503_is_raised_once_every_node_has_returned_it() -> None:
    one = exchange()
    for _ in range(2):
        one.begin()
        refuse(one, "cluster_foreign")
    one.begin()
    with pytest.raises(BY_CODE["cluster_foreign"]):
        refuse(one, "cluster_foreign")


def test_a_node_that_closed_a_kept_connection_is_asked_once_more() -> None:
    one = exchange()
    node = one.begin()[0]
    one.failed("closed", was_reused=True)
    assert (one.begin()[0], one.pause_s) == (node, 0)
    one.failed("closed", was_reused=True)
    assert one.begin()[0] != node


def test_an_optional_request_asks_each_node_once() -> None:
    one = exchange(Call("/cache/get", b"{}", is_optional=True))
    for _ in range(2):
        one.begin()
        one.failed("cut off")
    one.begin()
    with pytest.raises(NoAnswer):
        one.failed("cut off")


def test_last_refusal_is_raised_at_the_timeout() -> None:
    one = exchange(timeout_s=0)
    one.begin()
    with pytest.raises(NoAnswer, match=r"^No node responded to POST /cache/get at .*: cut off\.") as unanswered:
        one.failed("cut off")
    assert unanswered.value.retry == "same-id"
    with pytest.raises(BY_CODE["no_delegation"]):
        refuse(one, "no_delegation")


def test_nothing_was_sent_to_nodes_that_took_no_connection() -> None:
    one = exchange(timeout_s=0)
    one.begin()
    with pytest.raises(NoAnswer, match=r"n.: Connection refused\. Nothing was sent\.") as unanswered:
        one.failed("Connection refused", was_sent=False)
    assert unanswered.value.retry == "later"
    assert unanswered.value.__suppress_context__
    with pytest.raises(NoAnswer, match="may have been executed"):
        one.failed("cut off")
    with pytest.raises(NoAnswer, match="may have been executed"):
        one.failed("Connection refused", was_sent=False)


def fail_at_each(one: Exchange, *reasons: object) -> dict[str, object]:
    """The node that each reason was reported of."""
    failed = {}
    for reason in reasons:
        failed[one.begin()[0]] = reason
        one.failed(reason, was_sent=False)
    return failed


def test_an_error_says_what_went_wrong_at_each_node() -> None:
    one = exchange(Call("/lock/acquire", b"{}", is_optional=True))
    nameless, refusing = fail_at_each(one, gaierror(-2, "Name or service not known"), ConnectionRefusedError(111, ""))
    late = one.begin()[0]
    with pytest.raises(NoAnswer) as unanswered:
        one.failed(TimeoutError(), was_sent=False)
    for said in (
        f"{nameless}: Name or service not known",
        f"{refusing}: Connection refused",
        f"{late}: timed out",
    ):
        assert said in unanswered.value.detail


def test_a_refusal_is_raised_with_what_went_wrong_at_the_other_nodes() -> None:
    one = exchange(Call("/lock/acquire", b"{}", is_optional=True))
    first, second = fail_at_each(one, *[ConnectionRefusedError(111, "")] * 2)
    one.begin()
    with pytest.raises(BY_CODE["store_busy"]) as refused:
        refuse(one, "store_busy")
    nodes = ", ".join(sorted((first, second)))
    assert refused.value.detail == f"it is store_busy. Other nodes: {nodes}: Connection refused."


def test_a_try_that_the_end_of_the_call_cuts_short_hides_no_reason(now: list[float]) -> None:
    one = Exchange(Nodes(["http://n1"]), Call("/cache/get", b"{}"), timeout_s=10)
    one.begin()
    one.failed(ConnectionRefusedError(111, ""), was_sent=False)
    now[0] += 9.9
    one.begin()
    now[0] += 0.1
    with pytest.raises(NoAnswer, match=r"at http://n1: Connection refused, then timed out\. Nothing was sent"):
        one.failed(TimeoutError(), was_sent=False)


def test_connection_error_keeps_the_last_fault_of_a_node_until_a_call_succeeds(now: list[float]) -> None:
    nodes = Nodes(["http://balancer"])

    def connection_error() -> str:
        later_call = Exchange(nodes, INCREMENT, timeout_s=0)
        with pytest.raises(NoAnswer) as unanswered:
            fail_at_each(later_call, "Connection refused")
        return unanswered.value.detail

    plain = connection_error()
    first_call = Exchange(nodes, INCREMENT, timeout_s=60)
    first_call.begin()
    refuse(first_call, "store_unavailable")
    now[0] += 20
    assert connection_error() == f"{plain} A node last reported, 20 s ago: it is store_unavailable."
    first_call.on_response(200, None, b"{}")
    assert connection_error() == plain


def test_outage_and_recovery_are_each_logged_once(caplog: pytest.LogCaptureFixture, now: list[float]) -> None:
    nodes = Nodes(URLS)
    exchanges = [Exchange(nodes, Call("/cache/get", b"{}"), 60) for _ in range(2)]
    for _ in range(20):
        for one in exchanges:
            one.begin()
            one.failed("Connection refused", was_sent=False)
        now[0] += 0.2
    for one in exchanges:
        one.on_response(200, None, b"{}")
    assert [record.getMessage() for record in caplog.records] == [
        "No node responds at http://n1, http://n2, http://n3: Connection refused. Requests are being retried.",
        "A node responds again, after 4 s.",
    ]


def test_server_that_is_not_a_node_is_reported_as_such() -> None:
    one = exchange(timeout_s=0)
    node = one.begin()[0]
    with pytest.raises(SimpulError, match=f"^{node} does not respond like a Simpul node: HTTP 200, # HELP simpul"):
        one.on_response(200, None, b"# HELP simpul_requests_total\n# TYPE")
    with pytest.raises(
        SimpulError, match=f'^{node} does not respond like a Simpul node: HTTP 404, {{"detail":"Not Found"}}'
    ):
        one.on_response(404, None, b'{"detail":"Not Found"}')


@pytest.mark.parametrize(
    ("field", "reason", "said"),
    [
        ("ttl_ms", "expected an integer >= 50", "ttl: expected seconds >= 0.05."),
        ("timeout", "expected a number >= 0.0", "wait: expected a number >= 0.0."),
        ("messages[3].priority", "expected an integer <= 9", "priority: expected an integer <= 9."),
    ],
)
def test_a_refusal_names_what_the_program_wrote(field: str, reason: str, said: str) -> None:
    one = exchange()
    one.begin()
    with pytest.raises(BY_CODE["field_invalid"]) as refused:
        one.on_response(
            422, None, msgspec.json.encode({"code": "field_invalid", "retry": "no", "field": field, "reason": reason})
        )
    assert refused.value.detail == said
    assert refused.value.fields["field"] == field


def test_only_the_response_timeout_includes_the_wait_of_the_request() -> None:
    assert exchange(Call("/lock/acquire", b"{}", waits_s=60)).begin()[1:] == (2, RESPONSE_TIMEOUT_S + 60)
    assert exchange(timeout_s=1).begin()[2] <= 1


def test_requests_stay_with_a_node_until_it_fails() -> None:
    nodes = Nodes(URLS)
    first = nodes.choose()
    assert {nodes.choose() for _ in range(10)} == {first}
    nodes.failed(first)
    second = nodes.choose()
    nodes.failed(second)
    third = nodes.choose()
    nodes.failed(third)
    assert {first, second, third} == set(URLS)
    assert nodes.choose() == first, "the one that failed first"


@pytest.mark.usefixtures("outside_the_checkout")
def test_addresses_are_given_or_those_of_the_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SIMPUL_URL", raising=False)
    assert nodes_at(None).urls == ("http://localhost:8001",)
    monkeypatch.setenv("SIMPUL_URL", "http://n1:8001/, http://n2:8001")
    assert nodes_at(None).urls == ("http://n1:8001", "http://n2:8001")
    assert addresses("http://n1:8001 http://n2:8001,\n  http://n3:8001") == (
        "http://n1:8001",
        "http://n2:8001",
        "http://n3:8001",
    )
    assert addresses(["https://n3", "http://n4/simpul/"]) == ("https://n3", "http://n4/simpul")
    for wrong in ("8001", "", "ftp://n1", "http:/n1", "http://", "http://n1?key=1", "http://n1:port"):
        with pytest.raises(ValueError, match=r"^urls: "):
            addresses(wrong)
    monkeypatch.setenv("SIMPUL_URL", "redis://n1")
    with pytest.raises(ValueError, match=r"^SIMPUL_URL: redis://n1 is an address of Redis"):
        nodes_at(None)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("localhost:8001", ["http://localhost:8001"]),
        ("n1, n2:8002/", ["http://n1:8001", "http://n2:8002"]),
        ("[::1]:8002 [::1]", ["http://[::1]:8002", "http://[::1]:8001"]),
        ("HTTPS://n1", ["https://n1"]),
        ('"http://n1:8001,http://n2:8001"', ["http://n1:8001", "http://n2:8001"]),
        ("\ufeffn1:8001\r\n", ["http://n1:8001"]),
        ("ada:secret@n1:8001", ["http://n1:8001"]),
    ],
)
def test_addresses_are_taken_as_people_type_them(typed: str, meant: list[str]) -> None:
    assert addresses(typed) == tuple(meant)


def test_without_an_address_the_cluster_that_runs_in_this_folder_or_above_is_asked(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("SIMPUL_URL", raising=False)
    monkeypatch.chdir(tmp_path)
    NODE_FILE.parent.mkdir()
    NODE_FILE.write_text("http://127.0.0.1:8101\n")
    assert nodes_at(None).urls == ("http://127.0.0.1:8101",)
    (tmp_path / "shop" / "tests").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "shop" / "tests")
    assert nodes_at(None).urls == ("http://127.0.0.1:8101",)
    assert f"`simpul up` in {tmp_path}" in nodes_at(None).advice
    monkeypatch.setattr(os, "getuid", lambda: (tmp_path / NODE_FILE).stat().st_uid + 1)
    assert nodes_at(None).urls == ("http://localhost:8001",), "another user wrote the file, as one may in /tmp"
    monkeypatch.setenv("SIMPUL_URL", "http://n1:8001")
    assert nodes_at(None).urls == ("http://n1:8001",)


def test_error_has_the_fields_of_the_response() -> None:
    one = exchange()
    one.begin()
    body = msgspec.json.encode(
        {"code": "lock_held", "retry": "later", "detail": "r is held.", "action": "Wait.", "resource": "r"}
    )
    with pytest.raises(LockHeld) as refused:
        one.on_response(409, None, body)
    assert (refused.value.resource, refused.value.status, str(refused.value)) == ("r", 409, "r is held. Wait.")
    with pytest.raises(SimpulError, match="a_new_code"):
        one.on_response(409, None, msgspec.json.encode({"code": "a_new_code", "retry": "no", "detail": "a_new_code"}))


@pytest.mark.usefixtures("outside_the_checkout")
def test_the_advice_is_about_the_addresses_that_were_asked(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SIMPUL_URL", raising=False)
    for given, variable, said in (
        ("http://n1", "http://n2", "these are their addresses"),
        (None, "http://n2", "SIMPUL_URL lists them"),
        (None, "", "`simpul up`.*SIMPUL_URL"),
    ):
        monkeypatch.setenv("SIMPUL_URL", variable)
        one = Exchange(nodes_at(given), Call("/cache/get", b"{}"), 0)
        one.begin()
        with pytest.raises(NoAnswer, match=said):
            one.failed("Connection refused", was_sent=False)


def _page(*nodes: tuple[str, bool | None]) -> bytes:
    return msgspec.json.encode({"nodes": [{"url": url, "name": "n", "is_heard": is_heard} for url, is_heard in nodes]})


def test_a_client_follows_the_nodes_that_there_are() -> None:
    nodes = Nodes(["http://n1"])
    nodes.adopt("http://n1", _page(("http://n1", True), ("http://n2", None), ("http://n3", False)))
    assert nodes.urls == ("http://n1", "http://n2"), "n3 is silent"
    nodes.adopt("http://n2", _page(("http://n2", True)))
    assert nodes.choose() == "http://n2"
    nodes.all_failed("No node answers.", steady_s())
    assert nodes.urls == ("http://n2", "http://n1"), "those that were named are tried again"


def test_nodes_behind_a_load_balancer_and_earlier_releases_are_not_followed() -> None:
    nodes = Nodes(["http://balancer"])
    nodes.adopt("http://balancer", _page(("http://n1", True), ("http://n2", True)))
    nodes.adopt("http://balancer", b'{"status":404}')
    assert nodes.urls == ("http://balancer",)


def test_nodes_are_listed_once_in_a_while(monkeypatch: pytest.MonkeyPatch) -> None:
    now = steady_s()
    monkeypatch.setattr("simpul.transport.nodes.steady_s", lambda: now)
    nodes = Nodes(["http://n1"])
    assert not nodes.is_refresh_due()
    now += FIRST_REFRESH_S
    assert [nodes.is_refresh_due(), nodes.is_refresh_due()] == [True, False]
    now += REFRESH_EVERY_S
    assert nodes.is_refresh_due()


@pytest.mark.parametrize(("fail", "asked_again"), [("store_unavailable", False), (ConnectionRefusedError(), True)])
def test_a_node_that_timed_out_is_left_out_while_the_others_answer(
    now: list[float], fail: str | Exception, *, asked_again: bool
) -> None:
    """After a lost host the others refuse until the failover is over, and must be asked as soon as it is."""
    one = exchange(timeout_s=60)
    silent, _, _ = one.begin()
    one.failed(TimeoutError())
    asked = []
    for _ in range(8):
        asked.append(one.begin()[0])
        refuse(one, fail) if isinstance(fail, str) else one.failed(fail)
        now[0] += 1
    assert (silent in asked) == asked_again


def final_refusal(call: Call, code: str, *, was_sent: bool = True) -> SimpulError:
    """The error of a call whose first attempt gets no response, and whose others get the node's own text."""
    kind = error_registry.BY_CODE[code]
    status, _, body = problem(kind(**dict.fromkeys(re.findall(r"{(\w+)}", str(ERROR_TEXTS[code])), 1)))
    request = exchange(call.as_optional())
    request.begin()
    request.failed(ConnectionResetError(), was_sent=was_sent)
    while True:
        request.begin()
        try:
            request.on_response(status, None, body)
        except SimpulError as error:
            return error


def test_refusal_before_the_script_becomes_same_id_after_a_write_that_may_have_run() -> None:
    codes = {code for code, kind in BY_CODE.items() if kind.retry == "later" and kind.status != 409}
    for code in codes - {"topic_full"}:
        error = final_refusal(INCREMENT, code)
        assert (type(error), error.code, error.retry) == (BY_CODE[code], code, "same-id")
        assert error.fields["retry"] == "same-id"
        assert "may have been executed" in str(error)
        assert not re.search("not sent|Nothing was", repr(error))


def test_retry_of_reads_unsent_writes_and_verdicts_is_that_of_the_node() -> None:
    assert final_refusal(INCREMENT, "store_unavailable", was_sent=False).retry == "later"
    for read in (Call("/cache/get", b"{}"), Call("/queue/publish", b"")):
        assert final_refusal(read, "store_unavailable").retry == "later"
    for code in ("lock_held", "topic_full", "topic_paused", "lock_lost", "store_refused"):
        assert final_refusal(INCREMENT, code).retry == BY_CODE[code].retry


def test_earlier_refusal_does_not_hide_a_later_attempt_that_may_have_run() -> None:
    request = exchange(INCREMENT)
    request.begin()
    request.on_response(503, None, problem(error_registry.StoreUnavailable(address="redis", reason="down"))[2])
    for was_reused in (True, False):
        request.begin()
        request.failed(ConnectionResetError(), was_reused=was_reused)
        error = request.timed_out_in_queue()
        assert error.retry == "same-id"
        assert "not sent" not in str(error)
