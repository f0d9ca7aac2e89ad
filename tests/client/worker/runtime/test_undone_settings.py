"""Settings that undo each other, or what an operator has chosen, cause one warning."""

import enum
import time

import pytest
from simpul import Simpul, SimpulError, current_job
from simpul.errors import FieldInvalid
from simpul.queue import schedules
from simpul.worker import task_schedules

from tests.client.worker import drained
from tests.client.worker.running import until, workers_of

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp
HOUR = 3600
YEARLY = {"every": 365 * 24 * HOUR}


@pytest.fixture(autouse=True)
def _no_earlier_warnings(monkeypatch):
    monkeypatch.setattr("simpul.common.warn_once._subjects", {})


def noop():
    pass


@pytest.mark.parametrize("setting", ["max_deliveries", "backoff"])
def test_task_that_disagrees_on_a_setting_is_refused_and_not_registered(sp, setting):
    careful, patient = sp.topic("shop", **{setting: 1}), sp.topic("shop", **{setting: 4})
    sp.task(patient, name="mail")(noop)
    with pytest.raises(ValueError, match=f"'mail' declares {setting}=4 and 'charge' declares {setting}=1") as refusal:
        sp.task(careful, name="charge")(noop)
    assert f"task(topic, {setting}=...)" in str(refusal.value)

    sp.task(patient, name="charge", **{setting: 1})(noop).enqueue()
    assert patient.status().settings[setting] == 4


def test_tasks_that_agree_and_overrides_without_a_task_are_accepted(sp, caplog, monkeypatch):
    sp.task(sp.topic("shop", max_deliveries=5), name="a")(noop)
    sp.task(sp.topic("shop", max_deliveries=None, backoff=2), name="b")(noop)
    sp.topic("shop", max_deliveries=1)
    sp.task("shop", name="c")(noop)
    sp.task(sp.topic("shop", subscription="audit", max_deliveries=2), name="d")(noop)
    monkeypatch.setattr("sys.ps1", ">>> ", raising=False)
    sp.task(sp.topic("shop", backoff=3), name="b")(noop)
    assert caplog.messages == []


def test_task_that_is_defined_again_without_its_setting_no_longer_conflicts(sp, caplog, monkeypatch):
    monkeypatch.setattr("sys.ps1", ">>> ", raising=False)
    sp.task(sp.topic("shop", backoff=2), name="a")(noop)
    sp.task("shop", name="a")(noop)
    sp.task(sp.topic("shop", backoff=3), name="b")(noop)
    assert caplog.messages == []


def test_advice_for_a_setting_in_the_decorator_names_a_second_topic(sp):
    with pytest.raises(TypeError, match="second topic"):
        sp.task("shop", rate=1)


def in_group(sp, task):
    with sp.atomic() as group:
        group.publish(task.topic, 1)
        group.publish(task.topic, 2, delay=2 * HOUR)


def as_child(sp, task):
    def parent():
        current_job().child("late", task.call())

    sp.task("parents", name=f"parent {time.monotonic_ns()}")(parent).enqueue()
    sp.drain()


WAYS_TO_PUBLISH = {
    "enqueue": lambda _, task: task.enqueue(),
    "at": lambda sp, task: sp.topic(task.topic).publish(1, at=sp.now().timestamp() + 2 * HOUR),
    "many": lambda sp, task: sp.topic(task.topic).publish_many([1, 2], delay=2 * HOUR),
    "coalesce": lambda _, task: task.options(key="k", coalesce=True).enqueue(),
    "batch": lambda sp, task: sp.batch([task.call()], then=task.options(delay=0).call()),
    "group": in_group,
}


@pytest.mark.parametrize("way", WAYS_TO_PUBLISH)
def test_delay_beyond_the_retention_is_refused(sp, way):
    topic = sp.topic("{a}", retention=HOUR)
    with pytest.raises(SimpulError, match="would never be delivered"):
        WAYS_TO_PUBLISH[way](sp, sp.task(topic)(noop).options(delay=2 * HOUR))
    assert topic.status().delayed == 0


def test_child_with_a_delay_beyond_the_retention_waits_for_a_longer_retention(sp, caplog):
    topic = sp.topic("late", retention=HOUR)
    as_child(sp, sp.task(topic)(noop).options(delay=2 * HOUR))
    assert (topic.status().delayed, "expires_before_due" in caplog.text) == (0, True)
    topic.configure(retention=3 * HOUR)
    sp.advance(11)
    sp.drain()
    assert topic.status().delayed == 1


def test_decorator_with_coalesce_keeps_one_periodic_job(sp):
    sp.task("checks", every=HOUR, coalesce=True, missed="all")(noop)
    sp.drain()
    for _ in range(3):
        sp.advance(HOUR)
    topic = sp.topic("checks")
    assert (topic.status().ready, topic.schedules()[0].missed) == (1, "all")


@pytest.mark.parametrize(
    ("missed", "coalesce"), [("SKIP", None), ("Skip", 0), (enum.Enum("Missed", {"SKIP": "skip"}).SKIP, False)]
)
def test_decorator_takes_the_spellings_that_a_schedule_takes(sp, missed, coalesce, caplog):
    sp.topic("reports").schedule("sales", None, every=HOUR, missed=missed, coalesce=coalesce)
    sp.task("checks", every=HOUR, missed=missed, coalesce=coalesce)(noop)
    sp.drain()
    assert [sp.topic(topic).schedules()[0].missed for topic in ("reports", "checks")] == ["skip", "skip"]
    assert not caplog.text


@pytest.mark.parametrize(
    ("options", "problem"),
    [
        ({"coalesce": True}, "`coalesce` applies only"),
        ({"missed": "skip"}, "`missed` applies only"),
        ({"every": 60, "missed": "never"}, "missed: 'never' is not"),
        ({"every": 60, "coalesce": "false"}, "neither True nor False"),
    ],
)
def test_decorator_refuses_invalid_schedule_options(sp, options, problem):
    with pytest.raises((TypeError, ValueError), match=problem):
        sp.task("checks", **options)


def test_decorator_refuses_to_coalesce_the_ticks_of_a_subscription(sp):
    with pytest.raises(ValueError, match="coalesce has no effect"):
        sp.task(sp.topic("checks", subscription="audit"), every=60, coalesce=True)


@pytest.mark.parametrize(
    "cron", ["*/90 * * * *", " 0  0-23/36 * * *", "0 0 1/45 * *", "0 0 1 */18 *", "0 0 * * mon/14"]
)
def test_cron_step_larger_than_its_field_is_refused_before_anything_is_stored(sp, cron):
    with pytest.raises(ValueError, match=r"matches only its first value.*`every`"):
        sp.task("checks", cron=cron)
    with pytest.raises(ValueError, match=r"matches only its first value.*`every`"):
        sp.topic("checks").schedule("sync", 1, cron=cron)
    assert sp.topic("checks").schedules() == []


def test_cron_with_seconds_is_refused_for_its_fields_and_not_for_a_step(sp):
    with pytest.raises(FieldInvalid, match="cannot be read"):
        sp.topic("checks").schedule("sync", 1, cron="0 */30 * * * *")


async def start_worker(url, **options):
    with Simpul(url) as client:
        client.task("checks", **YEARLY, **options)(noop)
        client.task("checks", name="last", **YEARLY)(noop)
        async with workers_of(client):
            await until(lambda: client._declared.has_schedule("checks", "last"), "the schedules")


@pytest.mark.parametrize(
    "options",
    [
        {"coalesce": True, "missed": "skip"},
        {"key": "k", "ttl": 5, "priority": 3, "headers": {"a": "b"}},
        {"starts_at": 4_000_000_000, "ends_at": 4_100_000_000},
        {"paused": True},
    ],
)
async def test_workers_change_only_the_times_of_a_schedule(sp, movable_url, options):
    topic = sp.topic("checks")
    topic.schedule("noop", {"task": "noop"}, **YEARLY, **options)
    (expected,) = sp._run(schedules.stored("checks"))
    topic.schedule("noop", {"task": "noop"}, cron="0 0 2 2 *", **options)
    for _ in range(2):
        await start_worker(movable_url)
    (kept,) = (schedule for schedule in sp._run(schedules.stored("checks")) if schedule.name == "noop")
    compared = ["every_ms", "next_ms", "coalesce", "missed", "key", "ttl_ms", "priority", "starts_at_ms", "ends_at_ms"]
    compared += options.keys() & {"headers"}
    assert [getattr(kept, field) for field in compared] == [getattr(expected, field) for field in compared]


@pytest.mark.parametrize(("task", "args", "kept"), [("scan", [7], [7]), ("scan", [7, 8], []), ("other", [7], [])])
async def test_worker_keeps_the_arguments_of_a_schedule_if_they_fit_its_task(sp, task, args, kept):
    topic = sp.topic("checks")
    topic.schedule("scan", {"task": task, "args": args}, cron="0 0 2 2 *")
    sp.task(topic, name="scan", **YEARLY)(lambda days=1: None)
    async with workers_of(sp):
        await until(lambda: topic.schedules()[0].cron is None, "the new times")
    assert topic.schedules()[0].data.get("args", []) == kept


async def test_moving_options_to_the_decorator_and_removing_them_does_not_warn(sp, movable_url, caplog):
    sp.topic("checks").schedule("noop", {"task": "noop"}, coalesce=True, **YEARLY)
    await start_worker(movable_url, coalesce=True)
    await start_worker(movable_url)
    assert caplog.messages == []
    assert not any(schedule.coalesce for schedule in sp._run(schedules.stored("checks")))


async def test_running_worker_warns_when_another_program_erases_its_coalesce(sp, caplog, monkeypatch):
    monkeypatch.setattr(task_schedules, "_COMPARE_EVERY_S", 0.01)
    task = sp.task("checks", coalesce=True, **YEARLY)(noop)
    async with workers_of(sp):
        await until(sp.topic("checks").schedules, "the schedule")
        sp.topic("checks").schedule("noop", task.call(), **YEARLY)
        await until(lambda: "lacks coalesce=True" in caplog.text, "the warning")
