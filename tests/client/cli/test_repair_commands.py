"""The repair commands of `simpul queue`: what they select, and the commands that their hints print."""

import itertools
import shlex
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from simpul import Simpul, SimpulError, Topic
from simpul.cli.main import cli
from simpul.cli.queue_commands import queue_options
from simpul.errors import StoreNearlyFull, StoreOutOfMemory
from simpul.queue.topic_import import importing

from tests.client.api_keys import create_key
from tests.harness.support import NodeProcess, wait_until


@pytest.fixture
def node(nodes: list[NodeProcess]) -> NodeProcess:
    return nodes[0]


@pytest.fixture(autouse=True)
def _commands_use_sp(sp: Simpul, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(queue_options, "client", lambda _: sp)


def queue(*words: str, code: int = 0, answer: str = "y"):
    done = CliRunner().invoke(cli, ["queue", *words], input=answer)
    assert isinstance(done.exception, SystemExit | SimpulError | None), done.exception
    assert done.exit_code == code, done.stderr
    return done


def suggested_commands(done) -> list[list[str]]:
    lines = [line for line in done.stderr.splitlines() if line.startswith("  simpul queue ")]
    assert lines, done.stderr
    return [shlex.split(line)[2:] for line in lines]


def follow(done) -> list[str]:
    """Runs the suggested commands, and returns their outputs."""
    return [queue(*command).stdout for command in suggested_commands(done)]


def take(node: NodeProcess, topic: str) -> dict[str, Any]:
    return {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic, visibility_ms=600_000)["receipt"]}


def bury(node: NodeProcess, topic: str, job_id: str, **options: Any) -> None:
    node.ok("/queue/publish", topic=topic, id=job_id, data=1, **options)
    delivery = take(node, topic)
    node.ok("/queue/step", **delivery, name="price", result=1)
    node.ok("/queue/bury", **delivery)


def move(sp: Simpul, node: NodeProcess, name, **options: Any):
    topic, grave = sp.topic(name()), sp.topic(f"-{name()}'s $grave")
    topic.configure(dead_letter_topic=grave.name)
    bury(node, topic.name, "j", **options)
    wait_until(lambda: grave.status().ready and not topic.status().dead, "the letter has moved")
    return topic, grave


def test_purge_of_dead_ids_leaves_a_job_that_was_redriven(sp: Simpul, node: NodeProcess, name) -> None:
    topic = sp.topic(name())
    for job_id in "ab":
        bury(node, topic.name, job_id)
    topic.redrive(ids=["a"])
    done = queue("purge", topic.name, "--state", "dead", "--id", "a", "--id", "b", "--yes")
    assert (done.stdout, "1 id matched no dead letter" in done.stderr) == ("1\n", True)
    assert topic.purge("dead", ids=["a"]) == 0
    assert "matched no delayed message" in queue("purge", topic.name, "--state", "delayed", "--id", "a", "--yes").stderr
    assert topic.purge("ready", ids=["a"]) == 1


def test_selectors_that_contradict_each_other_are_refused(sp: Simpul, node: NodeProcess, name) -> None:
    topic = sp.topic(name())
    for job_id in "ab":
        bury(node, topic.name, job_id)
    with pytest.raises(TypeError, match="a group has only dead letters"):
        topic.purge("ready", group=topic.dead_groups().groups[0].group)
    with pytest.raises(TypeError, match="max is below the number of ids"):
        topic.redrive(1, ids=["a", "b"])
    queue("redrive", topic.name, "--max", "1", "--id", "a", "--id", "b", code=2)
    assert topic.status().dead == 2


def test_purge_prompt_counts_the_waiting_messages(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    topic.publish_many(range(20), key="k")
    done = queue("purge", topic.name)
    assert f"Remove 20 messages of {topic.name}: 1 ready, and 19 waiting" in done.stderr
    assert "Any that arrive before you confirm are removed too." in done.stderr
    assert done.stdout.endswith("20\n")


@pytest.mark.parametrize(
    ("words", "code", "ready"),
    [
        ("cancel j", 1, (0, 0)),
        ("purge --id j --state dead", 0, (0, 0)),
        ("redrive --id j", 0, (1, 0)),
        ("redrive", 0, (1, 0)),
        ("rerun --id j --step price", 1, (1, 0)),
        ("signal j go 1", 1, (0, 1)),
        ("find j", 0, (0, 1)),
        ("dead", 0, (0, 1)),
    ],
)
def test_command_for_a_moved_job_prints_the_command_that_works(
    sp: Simpul, node: NodeProcess, name, *, words: str, code: int, ready: tuple[int, int]
) -> None:
    topic, grave = move(sp, node, name, keep_finished_ms=600_000)
    command, *rest = words.split()
    assert any(follow(queue(command, topic.name, *rest, code=code)))
    assert (topic.status().ready, grave.status().ready) == ready
    assert not topic.status().consume_paused


def test_commands_after_a_dry_rerun_do_not_resume_a_moved_job_with_its_old_step(
    sp: Simpul, node: NodeProcess, name
) -> None:
    topic, _ = move(sp, node, name, keep_finished_ms=600_000)
    follow(queue("rerun", topic.name, "--id", "j", "--step", "price", "--dry-run", code=1))
    assert node.ok("/queue/steps", **take(node, topic.name))["steps"] == []


@pytest.mark.parametrize("option", ["--restart", "--to=other"])
def test_hint_does_not_restart_or_divert_a_whole_dead_letter_topic(
    sp: Simpul, node: NodeProcess, name, option: str
) -> None:
    topic, grave = move(sp, node, name)
    follow(queue("redrive", topic.name, option))
    assert grave.status().ready == 1


def test_hints_lead_to_a_moved_job_that_is_not_kept(sp: Simpul, node: NodeProcess, name) -> None:
    topic, grave = move(sp, node, name)
    for done in (queue("cancel", topic.name, "j", code=1), queue("dead", "--", grave.name)):
        assert (done.stdout, follow(done)[0][:2]) == ("", "j~")


def test_hint_repeats_the_url_unless_that_has_a_password(sp: Simpul, node: NodeProcess, name) -> None:
    topic, _ = move(sp, node, name)
    assert f"--url {node.url}" in queue("dead", topic.name, "--url", node.url).stderr
    assert "--url URL" in queue("dead", topic.name, "--url", node.url.replace("//", "//ops:s3cret@")).stderr


def test_hints_name_subscriptions_without_the_scope_to_read(
    sp: Simpul, node: NodeProcess, name, monkeypatch: pytest.MonkeyPatch
) -> None:
    topic = sp.topic(name())
    mails = topic.subscribe("mails")
    for job_id in "ab":
        topic.publish(1, id=job_id)
    with Simpul(node.url, key=str(create_key(node, f"queue:manage:{topic.name}"))) as manager:
        monkeypatch.setattr(queue_options, "client", lambda _: manager)
        assert follow(queue("cancel", topic.name, "a", code=1)) == ["a: cancelled\n"]
        follow(queue("pause", topic.name, "--only", "consume"))
        follow(queue("purge", topic.name))
    assert (mails.status().ready, mails.status().consume_paused) == (0, True)


def test_rerun_by_key_from_the_failed_step_says_to_redrive(node: NodeProcess, name) -> None:
    topic = name()
    for key in ("m-1", "m-12"):
        bury(node, topic, f"of-{key}", key=key)
    done = queue("rerun", topic, "--key", "m-1", "--step", "ship", code=1)
    assert "redrive the job" in done.stdout
    assert done.stderr.endswith("1 job stays dead\n")
    assert queue("rerun", topic, "--key", "m-1", "--step", "price").stdout == '[1/1] of-m-1: reruns "price"\n'


def test_cancel_by_key_takes_waiting_jobs_first_and_no_other_key(sp: Simpul, node: NodeProcess, name) -> None:
    topic = sp.topic(name())
    bury(node, topic.name, "dead", key="m-1")
    for job_id, key in (("running", "m-1"), ("waiting", "m-1"), ("m-1", "m-12")):
        topic.publish(1, id=job_id, key=key)
    delivery = take(node, topic.name)
    assert queue("cancel", topic.name, "--key", "m-1", "--dry-run").stdout.count("would be cancelled") == 3
    lines = queue("cancel", topic.name, "--key", "m-1").stdout.splitlines()
    assert lines == ["[1/3] waiting: cancelled", "[2/3] running: asked to stop", "[3/3] dead: cancelled"]
    node.ok("/queue/nack", **delivery)
    assert "nothing to cancel" in queue("cancel", topic.name, "--key", "m-1").stderr
    assert "has the key 'm-1'" in queue("search", topic.name, "m-1", "--key", "m-1", code=1).stderr
    for words in ([], ["m-1", "--dry-run"], ["m-1", "--key", "m-12"]):
        queue("cancel", topic.name, *words, code=2)
    assert [message.id for message in topic.consume(10)] == ["m-1"]


@pytest.mark.parametrize("is_cleanup", [True, False])
def test_cancel_by_key_skips_cleanups_and_their_descendants(
    sp: Simpul, node: NodeProcess, name, monkeypatch: pytest.MonkeyPatch, is_cleanup: bool
) -> None:
    topics = [f"{name()}." for _ in range(3)]
    node.ok("/queue/publish", topic=topics[0], data=1, key="k")
    if is_cleanup:
        order = take(node, topics[0])
        node.ok("/queue/on-failure", **order, name="refund", message={"data": 2})
        node.ok("/queue/bury", **order)
        sp.topic(topics[0]).purge("dead")
    for parent, child in itertools.pairwise(topics):
        node.ok(
            "/queue/children",
            **take(node, parent),
            name="s",
            children_topic=child,
            count=1,
            messages=[{"data": 3, "key": "k"}],
        )
    key = create_key(node, f"queue:manage:{topics[2]}", f"queue:read:{topics[2]}")
    with Simpul(node.url, key=str(key)) as narrow, monkeypatch.context() as patch:
        patch.setattr(queue_options, "client", lambda _: narrow)
        assert "may descend from a cleanup" in queue("cancel", topics[2], "--key", "k", code=1).stderr
    for topic in reversed(topics):
        done = queue("cancel", topic, "--key", "k")
        assert ("it is a cleanup" in done.stderr, done.stdout == "") == (is_cleanup, is_cleanup)
    assert sp.topic(topics[2]).status().ready == int(is_cleanup)


def share_grave(sp: Simpul, node: NodeProcess, name, own_key: str | None = None):
    """Two topics with one letter each in one dead-letter topic. The other team's comes first."""
    theirs, grave = move(sp, node, name, key="k")
    ours = sp.topic(f"{name()} & co", dead_letter_topic=grave.name)
    ours.publish(1, key=own_key)
    ours.consume()[0].bury("broken")
    wait_until(lambda: grave.status().ready + grave.status().waiting == 2, "the letter has moved")
    return ours, theirs, grave


@pytest.mark.parametrize("options", [[], ["--reason", "broken"]], ids=str)
def test_suggested_redrive_leaves_the_letters_of_another_topic(
    sp: Simpul, node: NodeProcess, name, options: list[str]
) -> None:
    ours, theirs, grave = share_grave(sp, node, name)
    assert follow(queue("redrive", ours.name, *options)) == ["1\n"]
    assert [topic.status().ready for topic in (ours, theirs, grave)] == [1, 0, 1]
    assert "  simpul" not in queue("redrive", ours.name).stderr


def test_suggested_redrive_leaves_the_letters_with_another_reason(sp: Simpul, node: NodeProcess, name) -> None:
    ours, _, grave = share_grave(sp, node, name)
    ours.publish(2)
    ours.consume()[0].bury("declined")
    wait_until(lambda: grave.status().ready == 3, "the letter has moved")
    assert follow(queue("redrive", ours.name, "--reason", "declined")) == ["1\n"]
    assert [message.data for message in ours.consume()] == [2]


def test_suggested_redrive_says_whose_letters_it_reaches_if_it_cannot_name_ids(
    sp: Simpul, node: NodeProcess, name, monkeypatch: pytest.MonkeyPatch
) -> None:
    ours, theirs, grave = share_grave(sp, node, name)
    monkeypatch.setattr("simpul.cli.queue_commands.shared_dead_letters._IDS_MAX", 0)
    assert f"also redrives the letters of {theirs.name!r}" in queue("redrive", ours.name).stderr
    for verb, whose in (("read", "a topic that your API key may not read"), ("manage", "any other topic")):
        key = create_key(node, f"queue:manage:{ours.name}", f"queue:{verb}:{grave.name}")
        with Simpul(node.url, key=str(key)) as narrow:
            monkeypatch.setattr(queue_options, "client", lambda _, narrow=narrow: narrow)
            assert f"also redrives the letters of {whose}" in queue("redrive", ours.name).stderr


def test_redrive_by_id_reports_a_refused_letter_as_refused(sp: Simpul, node: NodeProcess, name) -> None:
    ours, _, grave = share_grave(sp, node, name)
    ours.pause()
    done = queue("redrive", *(f"--id={letter.id}" for letter in grave.peek()), "--", grave.name)
    assert (done.stdout, "matched no" in done.stderr) == ("1\n", False)
    assert f"1 dead letter(s) stay here, refused by {ours.name!r}: publishing is paused" in done.stderr


def test_redrive_by_reason_reports_letters_behind_their_key(sp: Simpul, node: NodeProcess, name) -> None:
    *_, grave = share_grave(sp, node, name, own_key="k")
    done = queue("redrive", "--reason", "broken", "--", grave.name)
    assert (done.stdout, "no dead letter" in done.stderr) == ("0\n", False)
    assert "1 dead letter(s) wait behind" in done.stderr


@pytest.mark.parametrize("side", ["publish", "consume"])
def test_resume_names_a_subscription_with_one_paused_side(sp: Simpul, name, side: str) -> None:
    topic = sp.topic(name())
    topic.subscribe("mail")
    queue("pause", topic.name, "--subscription", "mail", "--only", side)
    assert "still paused: 'mail'." in queue("resume", topic.name).stderr


def test_resume_names_what_stays_paused_or_says_that_nothing_was(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    subscriptions = [topic.subscribe(subscription) for subscription in ("-a", "b c")]
    follow(queue("pause", topic.name))
    assert "publishing to" in queue("resume", topic.name, "--subscription", "-a").stderr
    done = queue("resume", topic.name)
    assert "still paused: 'b c'." in done.stderr
    follow(done)
    assert not any(subscription.status().consume_paused for subscription in subscriptions)
    assert queue("resume", topic.name).stderr == f"simpul: nothing was paused in {topic.name}\n"
    assert "check its name" in queue("resume", name()).stderr
    queue("pause", topic.name, "--only", "publish")
    assert queue("resume", topic.name).stderr == ""


@pytest.mark.parametrize(("paused", "resumed"), [("publish", "consume"), ("consume", "publish")])
def test_resume_of_the_side_that_is_not_paused_says_so(name, paused: str, resumed: str) -> None:
    topic = name()
    queue("pause", topic, "--only", paused)
    assert "nothing was resumed" in queue("resume", topic, "--only", resumed).stderr
    assert queue("resume", topic, "--only", paused).stderr == ""


def test_suggested_resume_of_publishing_keeps_deliveries_paused(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    topic.subscribe("mails")
    queue("pause", topic.name)
    command = queue("resume", topic.name, "--subscription", "mails").stderr.rpartition("simpul queue ")[2]
    queue(*shlex.split(command))
    assert (topic.status().publish_paused, topic.status().consume_paused) == (False, True)


@pytest.mark.parametrize(
    "words",
    [
        "cancel --key a --key b",
        "rerun --step s --key=a --key=b",
        "rerun --step s --search a --search b",
        "redrive --reason a --reason b",
        "purge --yes --state dead --state ready",
        "search --key a --key b",
    ],
)
def test_repeated_selector_is_refused(sp: Simpul, name, words: str) -> None:
    topic = sp.topic(name())
    for key in "ab":
        topic.publish(1, key=key)
    assert "is given 2 times" in queue(*words.split(), topic.name, code=2).stderr
    assert topic.status().ready == 2
    assert "is given" not in queue("cancel", topic.name, "--key", "a", "--key", "a").stderr


def test_cancel_of_a_dead_parent_names_the_topic_of_its_dead_child(node: NodeProcess, name) -> None:
    parents, children = name(), name()
    node.ok("/queue/publish", topic=parents, id="j", data=1)
    delivery = take(node, parents)
    node.ok("/queue/children", **delivery, name="s", children_topic=children, count=1, messages=[{"data": 2}])
    for dying in (take(node, children), delivery):
        node.ok("/queue/bury", **dying)
    done = queue("cancel", parents, "j")
    assert (done.stdout, f"if you redrive {children!r}" in done.stderr) == ("j: cancelled\n", True)


def test_kick_needs_ids_and_makes_only_those_ready(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    mails = topic.subscribe("mails")
    for job_id in "abc":
        topic.publish(1, id=job_id, delay=3600)
    queue("kick", topic.name, "--subscription", "mails", code=2)
    assert follow(queue("kick", topic.name, "a", "--id", "b")) == ["2\n"]
    assert "1 id matched no delayed message" in queue("kick", topic.name, "a", "--subscription", "mails").stderr
    assert [message.id for message in mails.peek()] == ["a", "b"]


def test_commands_in_sentences_can_be_pasted(sp: Simpul, name) -> None:
    topic = sp.topic(f"-{name()}'s $topic")
    topic.publish(1)
    for words in (["redrive", "--group", "0" * 12], ["export"]):
        command = queue(*words, "--", topic.name).stderr.rpartition("simpul queue ")[2]
        assert "check its name" not in queue(*shlex.split(command)).stderr
    assert topic.status().consume_paused


@pytest.mark.parametrize("subscription", [None, "mails"])
@pytest.mark.parametrize("only", [[], ["--only=publish"], ["--only=consume"]], ids=str)
def test_suggested_rerun_works_on_a_paused_topic_and_keeps_the_pause(
    sp: Simpul, node: NodeProcess, name, only: list[str], subscription: str | None
) -> None:
    topic, grave = sp.topic(name()), sp.topic(name())
    source = topic.subscribe(subscription) if subscription else topic
    source.configure(dead_letter_topic=grave.name, keep=600)
    topic.publish(1, id="j")
    place = {"topic": topic.name, "subscription": subscription}
    receipt = node.ok("/queue/consume", **place)["receipt"]
    node.ok("/queue/step", **place, receipt=receipt, name="price", result=1)
    node.ok("/queue/bury", **place, receipt=receipt)
    wait_until(lambda: grave.status().ready and not source.status().dead, "the letter has moved")
    selector = [f"--subscription={subscription}"] if subscription else []
    for words in ([], selector):
        queue("pause", topic.name, *words, *only)

    def pauses() -> list[tuple[bool, bool]]:
        return [(status.publish_paused, status.consume_paused) for status in (topic.status(), source.status())]

    before = pauses()
    done = queue("rerun", topic.name, *selector, "--id=j", "--step=price", code=1)
    for command in suggested_commands(done):
        queue(*command)
        assert source.status().consume_paused or only == ["--only=publish"], command
    found = node.ok("/queue/find", **place, id="j")
    assert (found["state"], found["journal"]["steps"], pauses()) == ("ready", [], before)


@pytest.mark.parametrize("wait", ["sleep", "signal", "backoff of step"])
def test_kick_names_the_wait_that_it_does_not_end(node: NodeProcess, name, wait: str) -> None:
    topic = name()
    node.ok("/queue/publish", topic=topic, id="j", data=1)
    step = {**take(node, topic), "name": "s"}
    if wait == "backoff of step":
        node.ok("/queue/fail-step", **step, attempt=1, type="OSError", error="down", retry_in_ms=600_000)
        node.ok("/queue/suspend", **step, kind="retry")
    else:
        node.ok("/queue/suspend", **step, kind="wait" if wait == "signal" else "sleep", duration_ms=600_000)
    node.ok("/queue/publish", topic=topic, id="plain", data=1, delay_ms=600_000)
    done = queue("kick", topic, "plain", "j")
    assert done.stdout == "2\n"
    assert f'{wait} "s"' in done.stderr


def test_kick_says_that_a_key_or_a_pause_holds_the_job(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    for job_id, key in (("first", "k"), ("second", "k"), ("other", None)):
        topic.publish(1, id=job_id, key=key, delay=3600)
    assert queue("kick", topic.name, "first").stderr == ""
    assert "ordering key" in queue("kick", topic.name, "second").stderr
    topic.pause()
    assert "are paused" in queue("kick", topic.name, "other").stderr
    topic.resume()
    assert [message.id for message in topic.consume(3)] == ["first", "other"]


def test_kick_says_that_key_rate_holds_the_job(sp: Simpul, name) -> None:
    topic = sp.topic(name(), key_rate=1, per=600)
    topic.publish(1, key="k")
    topic.consume()[0].ack()
    topic.publish(2, id="j", key="k", delay=3600)
    for count in ("1\n", "0\n"):
        done = queue("kick", topic.name, "j")
        assert (done.stdout, "key_rate" in done.stderr, "matched no" in done.stderr) == (count, True, False)
        assert topic.consume() == []


def test_cancel_names_the_copy_that_was_redriven_while_its_id_was_taken(sp: Simpul, node: NodeProcess, name) -> None:
    topic, grave = move(sp, node, name)
    for job_id in ("j", "j~draft", "other"):
        topic.publish(2, id=job_id)
    grave.redrive()
    assert queue("cancel", topic.name, "other").stderr == ""
    done = queue("cancel", topic.name, "j")
    assert (done.stdout, "may still run" in done.stderr) == ("j: cancelled\n", True)
    follow(done)
    assert [message.id for message in topic.consume(3)] == ["j~draft"]


def test_cancel_of_a_job_that_is_not_kept_says_that_a_copy_may_run(sp: Simpul, node: NodeProcess, name) -> None:
    topic = sp.topic(name())
    bury(node, topic.name, "j")
    topic.redrive(to=name())
    assert queue("cancel", topic.name, "j", "k", code=1).stderr.count("copy may still run") == 1


def exported(topic: Topic, folder: Path) -> str:
    """The path of an export with one message."""
    topic.publish(1)
    path = str(folder / "topic.jsonl")
    queue("export", topic.name, path)
    return path


@pytest.mark.parametrize("words", ["", "--only=publish", "--only=consume", "--subscription=mails"])
def test_import_says_first_that_it_ends_a_pause(sp: Simpul, name, tmp_path: Path, words: str) -> None:
    old, new = sp.topic(name()), name()
    old.subscribe("mails")
    path = exported(old, tmp_path)
    assert queue("import", new, path).stderr.startswith("simpul: imported")
    queue("pause", new, *words.split())
    assert "ends the pause" in queue("import", new, path).stderr.splitlines()[0]
    for topic in (old.name, new):
        queue("pause", topic, *words.split())
    queue("export", old.name, path)
    assert "ends the pause" not in queue("import", new, path).stderr


@pytest.mark.parametrize("in_file", [[], ["mails"]], ids=str)
def test_import_names_the_subscriptions_that_get_nothing(sp: Simpul, name, tmp_path: Path, in_file: list[str]) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    for topic, subscription in itertools.product((old, new), in_file):
        topic.subscribe(subscription)
    audit = new.subscribe("audit")
    errors = queue("import", new.name, exported(old, tmp_path)).stderr
    assert ("get nothing" in errors, "'audit'" in errors, "mails" in errors) == (True, True, False)
    assert audit.status().ready == 0


def test_import_says_that_its_subscriptions_divert_new_messages(sp: Simpul, name, tmp_path: Path) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    old.subscribe("mails")
    new.publish(1)
    assert "no new messages" in queue("import", new.name, exported(old, tmp_path)).stderr
    new.publish(2)
    assert new.status().ready == 1


@pytest.mark.parametrize("refusal", [StoreNearlyFull, StoreOutOfMemory])
def test_import_that_has_changed_settings_does_not_say_that_nothing_was_changed(
    sp: Simpul, name, tmp_path: Path, refusal: type[SimpulError]
) -> None:
    old, new = sp.topic(name(), max_deliveries=9), sp.topic(name())
    with Path(exported(old, tmp_path)).open("rb") as file:
        requests = importing(new, file, None)
        request = next(requests)
        while request.path != "/queue/import":
            request = requests.send(sp._call(request))
        with pytest.raises(refusal) as refused:
            requests.throw(refusal("Redis is full. Nothing was changed.", "Retry."))
    assert (new.status().consume_paused, new.status().settings["max_deliveries"]) == (True, 9)
    assert "Nothing was changed" not in str(refused.value)
    assert "settings" in str(refused.value)
