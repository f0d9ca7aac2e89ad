"""What an operator does to jobs, dead letters and whole topics with `simpul queue`."""

import asyncio
import gzip
import json
import os
import re
from collections.abc import Callable
from pathlib import Path

import pytest
from simpul import Simpul, current_job
from simpul.queue.redrive import Skipped

from tests.harness.nodes import forked_nodes
from tests.harness.support import DEADLINE_S, NodeProcess, wait_until

Name = Callable[[], str]


@pytest.fixture
def queue(urls: list[str]):
    def run(*words: str, code: int = 0, said: str = ""):
        env = {**os.environ, "SIMPUL_URL": ",".join(urls)}
        done = forked_nodes.run(env, "queue", *words, said=said, timeout_s=60)
        assert done.returncode == code, done.stderr
        return done

    return run


@pytest.mark.slow
def test_a_job_is_followed_and_cancelled(queue, sp: Simpul, name: Name, nodes: list[NodeProcess]) -> None:
    topic = sp.topic(name())
    queue(
        "publish", topic.name, "1", "--id", "j", "--keep", "1h", "--key", "k", "--priority", "3", "--at", "2001-01-01"
    )
    peeked = json.loads(queue("peek", topic.name, "--json").stdout)
    assert (peeked["key"], peeked["priority"]) == ("k", 3)
    (job,) = topic.consume()
    job.extend(60, progress={"step": 2})
    nodes[0].ok("/queue/heartbeat", consumer=topic.find("j").message.consumer, topics=[topic.name], host="web-3")
    assert re.search(
        rf"on web-3: {topic.name}, 1 busy\n  {topic.name} j: attempt 1", queue("workers", topic.name).stdout
    )
    assert 'progress    {"step":2}' in queue("find", topic.name, "j", "--wait", "10ms", code=3).stdout
    assert f"simpul queue cancel {topic.name} j" in queue("purge", topic.name, "--id", "j", "--yes").stderr
    assert queue("cancel", topic.name, "nothing", "j", code=1).stdout == "j: its worker is asked to stop\n"
    job.ack(result=[7])
    assert json.loads(queue("find", topic.name, "j", "--wait", "60", "--json").stdout)["result"] == [7]
    assert "it was done before" in queue("cancel", topic.name, "j", code=1).stderr
    batch = nodes[0].ok(
        "/queue/batch", topic=topic.name, messages=[{"data": 1, "key": "k"}], then={"id": "t", "data": 2}
    )
    assert json.loads(queue("consume", topic.name, "--json").stdout)["key"] == "k"
    assert queue("batch", topic.name, batch["batch"]).stdout == "finished: 1 of 1 ended, 0 failed, then t\n"


def test_dead_letters_are_handled_by_error_group(queue, sp: Simpul, name: Name) -> None:
    topic = sp.topic(name(), max_deliveries=1)
    topic.publish_many(range(3))
    for message, error in zip(topic.consume(3), ("no order 1", "\x1b[2Jno paper", "no order 22"), strict=True):
        message.nack(error=error, traceback="in shop.py")
    orders, paper = (line.split(maxsplit=2) for line in queue("dead", topic.name).stdout.splitlines())
    assert (orders[1], paper[2].partition(" (")[0]) == ("2", "max_deliveries: \\x1b[2Jno paper")
    assert (
        "--state ready" in queue("purge", topic.name, "--group", paper[0], "--state", "ready", "--yes", code=2).stderr
    )
    assert f"groups: simpul queue dead {topic.name}" in queue("redrive", topic.name, "--group", "0" * 12).stderr
    assert "2 dead letters left" in queue("redrive", topic.name, "--max", "1").stderr
    assert queue("redrive", topic.name, "--group", orders[0].upper()).stdout == "1\n"
    assert queue("peek", topic.name, "--state", "dead", "--traceback").stdout.endswith("\n    in shop.py\n")
    assert queue("purge", topic.name, "--group", paper[0], "--yes").stdout == "1\n"
    assert (topic.status().ready, topic.dead_groups()) == (2, ([], 0))


def test_settings_and_times_are_read_in_their_usual_spellings(queue, sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    queue("settings", topic.name, "rate=20", "per=1m", "Key-Rate=2", "keep_finished_ms=5000", "max_length=")
    assert topic.status().settings.items() >= {"rate": 20, "per": 60, "key_rate": 2, "keep": 5}.items()
    assert "never" in queue("settings", topic.name, "saga_wait=never").stdout
    assert "is not a setting" in queue("settings", topic.name, "rat=1", code=2).stderr
    assert "is not a time" in queue("publish", topic.name, "1", "--at", "soon", code=2).stderr


def test_a_schedule_is_run_now_and_keeps_its_next_time(queue, sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    topic.schedule("yearly", {"a": 1}, cron="0 3 1 7 *", key="k")
    before = queue("schedules", topic.name).stdout
    published = queue("run-schedule", topic.name, "yearly").stdout.strip()
    assert [(one.id, one.data, one.key, one.headers["schedule"]) for one in topic.peek()] == [
        (published, {"a": 1}, "k", "yearly")
    ]
    assert queue("schedules", topic.name).stdout == before != ""
    assert "has no schedule daily" in queue("run-schedule", topic.name, "daily", code=1).stderr


def test_a_topic_moves_through_a_file_or_a_pipe(queue, sp: Simpul, name: Name, tmp_path: Path) -> None:
    old, new, file = sp.topic(name()), name(), tmp_path / "topic.jsonl"
    old.publish_many([1, 2])
    old.consume()
    notice = queue("export", old.name, str(file)).stderr
    assert "1 message in flight will be imported as ready" in notice
    assert f"simpul queue pause {old.name}" in notice
    assert "Check its name" in queue("export", name(), str(file), code=1).stderr
    assert queue("export", old.name).stdout == file.read_text()
    assert "imported 2 messages" in queue("import", new, str(file)).stderr
    assert "skipped 2 messages there already" in queue("import", new, said=file.read_text()).stderr
    assert "standard input: line 1 is not" in queue("import", new, said="1\n", code=1).stderr


def test_a_damaged_file_changes_nothing(queue, sp: Simpul, name: Name, tmp_path: Path) -> None:
    old, new, file = sp.topic(name(), max_deliveries=9), sp.topic(name()), tmp_path / "topic.jsonl"
    old.publish(1)
    with file.open("wb") as stream:
        old.export_to(stream)
    whole = file.read_bytes()
    for damaged, expected in {whole[: whole.rindex(b"{")]: "cut off", gzip.compress(whole): "gunzip -c"}.items():
        file.write_bytes(damaged)
        assert re.search(f"{expected}.*Nothing was changed", queue("import", new.name, str(file), code=1).stderr)
    assert not new.status().exists


@pytest.mark.parametrize(
    ("field", "from_pipe"), [('"state":"raedy"', False), ('"state":"raedy"', True), ('"state":"delayed"', False)]
)
def test_an_import_that_stores_nothing_leaves_settings_and_pause_as_they_were(
    queue, sp: Simpul, name: Name, tmp_path: Path, *, field: str, from_pipe: bool
) -> None:
    old, new, file = sp.topic(name(), max_deliveries=9), sp.topic(name()), tmp_path / "topic.jsonl"
    old.publish(1)
    new.configure(max_deliveries=2)
    before = new.status()
    file.write_text(queue("export", old.name).stdout.replace('"state":"ready"', field))
    done = queue("import", new.name, *([] if from_pipe else [str(file)]), said=file.read_text(), code=1)
    assert "line 3" in done.stderr
    assert new.status() == before


def test_an_import_that_fails_after_it_stored_messages_says_so(queue, sp: Simpul, name: Name) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    old.publish_many(range(101))
    head, _, tail = queue("export", old.name).stdout.rpartition('"state":"ready"')
    errors = queue("import", new.name, said=f'{head}"state":"delayed"{tail}', code=1).stderr
    assert "Nothing was changed" not in errors
    assert "100 messages are stored, and deliveries stay paused" in errors


def test_numbers_keep_all_their_digits(queue, sp: Simpul, name: Name, nodes: list[NodeProcess]) -> None:
    topic, data = name(), '{"sum": 1234567890.123456789, "rate": 1.50, "none": null}'
    queue("publish", topic, data, "--id", "a")
    assert data.encode() in nodes[0].post("/queue/find", {"topic": topic, "id": "a"}).body
    for words in (("peek", topic), ("peek", topic, "--json"), ("find", topic, "a"), ("consume", topic)):
        assert data.replace(" ", "") in queue(*words).stdout
    env = {**os.environ, "SIMPUL_URL": nodes[0].url}
    forked_nodes.run(env, "cache", "put", topic, data, timeout_s=60)
    assert forked_nodes.run(env, "cache", "get", topic, timeout_s=60).stdout == data.replace(" ", "") + "\n"


def test_control_characters_are_escaped_for_people_and_kept_for_programs(queue, sp: Simpul, name: Name) -> None:
    topic, text = sp.topic(name()), "\x1b]0;title\x07\x1b[31m\x9b2J\u202e\nforged line"
    topic.publish(text, id="a")
    topic.schedule("yearly", text, cron="0 3 1 7 *")
    for words in (("peek", topic.name), ("schedules", topic.name)):
        assert queue(*words).stdout.endswith(r"\x1b]0;title\x07\x1b[31m\x9b2J\u202e\nforged line" + "\n")
    as_json = queue("peek", topic.name, "--json").stdout
    assert (as_json.isascii(), json.loads(as_json)["data"]) == (True, text)
    assert queue("consume", topic.name).stdout == text + "\n"


@pytest.mark.slow
def test_list_and_status_count_finished_jobs(queue, sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    queue("publish", topic.name, "1", "--keep", "1h")
    topic.consume()[0].ack()
    assert queue("list", topic.name, "--sort", "finished").stdout.startswith(f"{topic.name}: 1 finished")
    assert "finished    1\n" in queue("status", topic.name).stdout


def test_list_reports_pauses_on_stderr_and_in_json_and_keeps_its_lines(queue, sp: Simpul, name: Name) -> None:
    """A script may pause publishing, and wait until the topic's line says `empty`."""
    prefix = name()
    running, draining, stopped = (sp.topic(f"{prefix}-{letter}") for letter in "abc")
    for topic in (running, draining, stopped):
        topic.configure(max_length=9)
    draining.pause(consume=False)
    stopped.pause()
    listed = queue("list", prefix)
    assert listed.stdout.splitlines() == [f"{topic.name}: empty" for topic in (running, draining, stopped)]
    assert listed.stderr.splitlines() == [
        f"simpul: {draining.name} is paused (publishing)",
        f"simpul: {stopped.name} is paused (publishing and deliveries)",
    ]
    as_json = queue("list", prefix, "--sort", "paused", "--json")
    rows = [json.loads(line) for line in as_json.stdout.splitlines()]
    assert [(row["paused_in"], row["paused_out"]) for row in rows] == [(True, False), (True, True), (False, False)]
    assert as_json.stderr == ""


def test_search_prints_the_state_and_call_of_each_match(queue, sp: Simpul, name: Name) -> None:
    topic, progress = sp.topic(name()), []
    topic.publish_many([{"task": "resize"}] * 450)
    sp.enqueue(topic.name, "fulfil", ["Zoë"], {"express": True}, id="order", delay=3600)
    assert queue("search", topic.name, "zoë").stdout == 'order, delayed: fulfil("Zoë", express=True)\n'
    assert "no dead message" in queue("search", topic.name, "zoë", "--state", "dead", code=1).stderr
    cut = queue("search", topic.name, "resize", "--max", "1", "--json")
    assert (json.loads(cut.stdout)["call"], "--max" in cut.stderr) == ("resize()", True)
    assert len(topic.search("resize", max=1000, progress=lambda *counts: progress.append(counts))) == 450
    assert progress[0] < progress[-1] == (451, 451)
    sp.enqueue(kept := name(), "fulfil", [4711], id="order", keep=3600)
    sp.topic(kept).consume(1)[0].ack()
    assert queue("search", kept, '"args":[4711]', "--state", "done").stdout.startswith("order, done")


def test_redrive_reports_skipped_jobs_and_restart_takes_them(
    queue, sp: Simpul, name: Name, nodes: list[NodeProcess], caplog: pytest.LogCaptureFixture
) -> None:
    topic, node, reports = sp.topic(name()), nodes[0], list[Skipped]()
    node.ok("/queue/publish", topic=topic.name, messages=[{"id": job, "data": 0} for job in ("a-saga", "b", "c")])
    receipts = [message["receipt"] for message in node.ok("/queue/consume", topic=topic.name, max=3)["messages"]]
    node.ok("/queue/on-failure", topic=topic.name, receipt=receipts[0], name="refund", message={"data": 1})
    for receipt in receipts:
        node.ok("/queue/bury", topic=topic.name, receipt=receipt, reason="bad")
    assert topic.redrive(1, reason="bad", on_skipped=reports.append) == 1
    assert topic.redrive(5000, group=topic.dead_groups().groups[0].group, on_skipped=reports.append) == 1
    assert [(total, *job[:2]) for total, (job,) in reports] == [(1, "a-saga", "cleanup_released")] * 2
    assert topic.redrive() == 0
    assert "restart=True" in caplog.text
    assert f"a-saga: {reports[0].jobs[0].detail}" in queue("redrive", topic.name).stderr
    assert queue("redrive", topic.name, "--restart").stdout == "1\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    "settings", [{}, {"task_protocol": 1}, {"task_serializer": "pickle"}, {"task_compression": "zlib"}], ids=str
)
def test_search_finds_and_formats_a_task_that_celery_sent(
    sp: Simpul, name: Name, urls: list[str], settings: dict[str, object]
) -> None:
    celery = pytest.importorskip("celery")
    import simpul.celery  # noqa: F401 - it registers the transport

    with celery.Celery(broker=urls[0].replace("http", "simpul"), set_as_current=False) as app:
        app.conf.update(settings)
        sent = app.send_task(
            "fulfil", [4711], {"express": True, "to": "Zoë"}, queue=(queue := name()), headers={"tenant": "acme"}
        )
    for text in ("zoë", sent.id, "express=True", "acme"):
        (found,) = sp.topic(f"celery:{queue}").search(text)
        assert str(found.message.call).replace("'", '"') == 'fulfil(4711, express=True, to="Zoë")'


def test_selectors_that_match_nothing_get_a_hint_and_keep_the_output(queue, sp: Simpul, name: Name) -> None:
    topic = sp.topic(name(), max_deliveries=1)
    topic.publish(1, id="d-1")
    topic.consume()[0].nack()
    for (command, *selector), hint in {
        ("redrive", "--id", "d-1 "): "'d-1 ' begins or ends with white space",
        ("redrive", "--id", "d-1,d-2"): "repeat --id",
        ("redrive", "--reason", "Max_deliveries"): "include 'max_deliveries'",
        ("purge", "--yes", "--id", "D-1"): "1 id matched no message",
    }.items():
        done = queue(command, topic.name, *selector)
        assert done.stdout == "0\n"
        assert hint in done.stderr
    done = queue("redrive", topic.name, "--id", "d-1", "--id", "d-1")
    assert (done.stdout, done.stderr) == ("1\n", "")


def test_find_and_signal_know_all_calls_that_a_job_awaits(queue, sp: Simpul, name: Name) -> None:
    async def decide() -> None:
        job = current_job()
        await asyncio.gather(job.await_signal("paid"), job.await_signal("packed"), job.asleep("expiry", 3600))

    job = sp.task(name(), name="decide", keep=600)(lambda: asyncio.run(decide())).enqueue()
    with sp.running_workers():
        wait_until(lambda: job.status().state == "delayed", "the suspension")
    lines = 'awaits      signal "paid"\n            signal "packed"\n            sleep "expiry", until 2'
    assert lines in queue("find", job.topic, job.id).stdout
    assert 'still awaits "packed"' in queue("signal", job.topic, job.id, "Packed").stderr


def test_find_names_the_awaited_signals_and_signal_sends_one(queue, sp: Simpul, name: Name) -> None:
    @sp.task(name(), keep=600)
    def approve() -> list[object]:
        return [current_job().wait_for("paid"), current_job().wait_for_any(["no", "yes"], name="verdict").data]

    def is_suspended_at(step: str) -> bool:
        status = job.status()
        return status.state == "delayed" and step in status.steps

    job = approve.enqueue()
    with sp.running_workers():
        wait_until(lambda: is_suspended_at("paid"), "the first wait")
        assert json.loads(queue("find", job.topic, job.id, "--json").stdout)["awaited_signals"] == ["paid"]
        assert 'still awaits "paid"' in queue("signal", job.topic, job.id, "Paid").stderr
        assert queue("signal", job.topic, job.id, "paid").stderr == ""
        wait_until(lambda: is_suspended_at("verdict"), "the second wait")
        assert 'state       delayed\nawaits      signal "no" or "yes"\n' in queue("find", job.topic, job.id).stdout
        assert "will not get the signal" in queue("signal", job.topic, job.id, "paid", code=1).stderr
        queue("signal", job.topic, job.id, "yes", '{"by": "ops"}')
        assert job.result(DEADLINE_S) == [None, {"by": "ops"}]


def test_numbered_signals_reach_a_job_that_receives(queue, sp: Simpul, name: Name) -> None:
    job = sp.task(name(), name="collect", keep=600)(lambda: [current_job().receive("item") for _ in range(2)]).enqueue()
    with sp.running_workers():
        wait_until(lambda: job.status().state == "delayed", "the suspension")
        assert "--numbered" in queue("signal", job.topic, job.id, "item", "oil", code=1).stderr
        for item in ("tea", "rice"):
            assert queue("signal", job.topic, job.id, "item", item, "--numbered").stderr == ""
        assert job.result(DEADLINE_S) == ["tea", "rice"]


def test_dead_letter_topic_named_none_is_set_with_a_warning(queue, sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    for value, has_warning in {"None": True, "null": True, "failed": False, "": False}.items():
        warning = queue("settings", topic.name, "max_length=5", f"dead_letter_topic={value}").stderr
        assert ("write dead_letter_topic= " in warning) == has_warning
        assert topic.status().settings.get("dead_letter_topic") == (value or None)


def test_purge_reports_what_is_left_in_other_states(queue, sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    queue("publish", topic.name, "-1", "-2", "--key", "busy")
    (running,) = topic.consume()
    assert running.data == -1
    topic.publish(3)
    topic.publish(4, delay=3600)
    done = queue("purge", topic.name, "--yes")
    assert (done.stdout, done.stderr) == ("1\n", "simpul: left after the purge: 1 delayed, 1 waiting, 1 in flight\n")
    running.ack()
    topic.purge()
    done = queue("purge", topic.name, "--state", "delayed", "--yes")
    assert (done.stdout, done.stderr) == ("1\n", "")


def test_stored_cron_step_larger_than_its_field_is_imported_and_reported(queue, sp: Simpul, nodes, name: Name) -> None:
    topic = sp.topic(name())
    for schedule, cron in {"hourly": "*/60 * * * *", "sync": "*/90 * * * *"}.items():
        nodes[0].ok("/queue/schedule", topic=topic.name, name=schedule, data=1, cron=cron, paused=True)
    imported = queue("import", name(), said=queue("export", topic.name).stdout)
    for text in (queue("schedules", topic.name).stderr, imported.stderr):
        assert re.findall(r"schedule (\w+).*`every`", text) == ["sync"]
