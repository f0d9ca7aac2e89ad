"""With the guides' recipes, the event of a dead letter has the scope of its own job, and of no other."""

import pytest

from tests.typescript.telemetry.collector import Collector
from tests.typescript.telemetry.programs import WORKERS, Programs

pytestmark = pytest.mark.slow


def by_user(scope: tuple) -> tuple[str, int]:
    user, tags, _ = scope
    return user or "", len(tags)


@pytest.mark.parametrize("kind", WORKERS)
def test_sentry_event_has_only_the_user_tags_and_breadcrumbs_of_its_job(
    programs: Programs, collector: Collector, kind: str
) -> None:
    jobs = [("ada", "returns"), (None, "raises"), ("bob", "raises"), ("cy", "returns"), (None, "raises")]
    for user, how in jobs * 4:
        programs.enqueue("serve", user, how)
    programs.enqueue("serve", "dee", "hangs", suffix="-limited")
    programs.worker(kind, "reported", **collector.variables)  # the programs replace the transport

    def scope_of(user: str | None) -> tuple:
        return user, {"task": "serve"} | ({user: "yes"} if user else {}), [user] if user else []

    of_parent = None, {}, ["started"]
    expected = [scope_of(None)] * 8 + [scope_of("bob")] * 4 + [of_parent if kind == "processes" else scope_of("dee")]
    events = programs.wait_for("sentry", len(expected))
    scopes = [(event["user"], event["tags"], event["breadcrumbs"]) for event in events]
    assert sorted(scopes, key=by_user) == sorted(expected, key=by_user)
