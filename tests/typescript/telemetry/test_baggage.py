"""A job gets its caller's trace context and baggage, as far as they fit, and neither makes a publish fail."""

import json
import sys

import pytest

from tests.harness.support import DEADLINE_S, START_MOST_S
from tests.typescript.telemetry.programs import Programs

pytestmark = pytest.mark.slow

PUBLISHERS = {"python": (sys.executable, "publish.py"), "node": ("node", "publish.mjs")}
CONTEXT = f"00-{1:032x}-{2:016x}-01"
BOTH = {"traceparent": CONTEXT, "baggage": "tenant=acme"}


def padding_beside(others: dict[str, str], extra_bytes: int = 0) -> dict[str, str]:
    """A header with which these have the 4,096 bytes of the limit, and `extra_bytes` more."""
    used = len(json.dumps({"padding": "", **others}, separators=(",", ":"), ensure_ascii=False).encode())
    return {"padding": "x" * (4096 - used + extra_bytes)}


def case(added: str, headers: dict[str, str] | None = None, *, tenant: str = "acme", **batch: str | None) -> dict:
    """`added` names the headers that tracing adds, and "dropped" if the span says so."""
    return {"added": set(added.split()), "headers": headers or {}, "tenant": tenant, **batch}


NAMED_BATCH, GENERATED_BATCH = {"batch": 'März "3"'}, {"batch": "b-" + "0" * 20}
CASES = {
    "plain": case("traceparent baggage"),
    "baggage of 1024 bytes": case("traceparent baggage", tenant="x" * 1017),
    "baggage of 1025 bytes": case("traceparent dropped", tenant="x" * 1018),
    "baggage that cannot be encoded": case("traceparent", tenant="\ud800"),
    "own baggage": case("traceparent", {"baggage": "2 suitcases"}),
    "own empty baggage": case("traceparent", {"baggage": ""}),
    "own traceparent": case("", {"traceparent": CONTEXT}),
    "own tracestate": case("traceparent baggage", {"tracestate": "mine"}),
    "31 headers": case("traceparent dropped", dict.fromkeys(map(str, range(31)), "")),
    "32 headers": case("dropped", dict.fromkeys(map(str, range(32)), "")),
    "room for both": case("traceparent baggage", padding_beside(BOTH)),
    "a byte too few for both": case("traceparent dropped", padding_beside(BOTH, 1)),
    "room for neither": case("dropped", padding_beside({})),
    "then with room": case("traceparent baggage", padding_beside(BOTH | GENERATED_BATCH), batch=None),
    "then without room": case("traceparent dropped", padding_beside(BOTH | GENERATED_BATCH, 1), batch=None),
    "then of a named batch": case("dropped", padding_beside(NAMED_BATCH), batch=NAMED_BATCH["batch"]),
}


def publish(programs: Programs, language: str, names: list[str], **variables: str) -> dict[str, set[str]]:
    """Returns what tracing has added to each case."""
    given = [{**CASES[name], "id": name, "added": None} for name in names]
    assert programs.start(*PUBLISHERS[language], json.dumps(given), **variables).wait(START_MOST_S) == 0
    added = {}
    for name in names:
        headers, own = programs.sp.job(programs.topic, name).status().headers, CASES[name]["headers"]
        assert own.items() <= headers.items()
        (caller,) = programs.records("end", name=name)
        spans = programs.records("end", parent=caller["id"], **{"messaging.simpul.task": "report"})
        assert len(spans) == (0 if "traceparent" in own else 1)
        added[name] = headers.keys() - own.keys() - {"batch"}
        if "traceparent" in added[name]:
            assert headers["traceparent"].split("-")[2] == spans[0]["id"]
        if spans and spans[0].get("messaging.simpul.baggage_dropped"):
            added[name].add("dropped")
    return added


@pytest.mark.parametrize("language", PUBLISHERS)
def test_publish_adds_only_the_tracing_headers_that_fit(programs: Programs, language: str) -> None:
    assert publish(programs, language, list(CASES)) == {name: case["added"] for name, case in CASES.items()}
    assert not programs.records("start", name=f"publish {programs.topic}-untraced")


@pytest.mark.parametrize("propagators", ["tracecontext", "baggage,absent"])
def test_publish_has_no_baggage_without_a_working_propagator_for_it(programs: Programs, propagators: str) -> None:
    assert publish(programs, "python", ["plain"], OTEL_PROPAGATORS=propagators) == {"plain": {"traceparent"}}


def test_links_and_baggage_lead_from_a_fastapi_request_to_a_python_job_and_its_child_in_node(
    programs: Programs,
) -> None:
    programs.worker("node", "jobs")
    programs.start(sys.executable, "-m", "simpul", "worker", "web", "--topic", f"{programs.topic}-orders")
    assert programs.start(sys.executable, "web.py").wait(START_MOST_S) == 0
    order = programs.sp.job(f"{programs.topic}-orders", "order")
    assert order.result(DEADLINE_S) == [{"tenant": "café", "plan": "gold"}] * 2

    (request,) = programs.records("end", name="POST /orders", kind="SERVER")
    (of_order,) = programs.records("end", trace=request["trace"], kind="PRODUCER")
    run = programs.wait_for("end", kind="CONSUMER", links=[of_order["id"]])[0]
    steps = programs.records("end", parent=run["id"], kind="INTERNAL")
    assert [step["messaging.simpul.step"] for step in steps] == ["reserve", "charge"]
    (of_child,) = programs.records("end", parent=run["id"], kind="PRODUCER")
    (child,) = programs.wait_for("end", kind="CONSUMER", links=[of_child["id"]])
    assert (child["messaging.simpul.task"], child["messaging.simpul.outcome"]) == ("reads_baggage", "finished")
    assert len({request["trace"], run["trace"], child["trace"]}) == 3
