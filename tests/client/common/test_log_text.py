"""Text from users stays text in the client's log and in an export to a terminal."""

import json
import logging
import os
import sys
from collections.abc import Callable

import pytest
from simpul import Simpul
from simpul.cli.queue import queue
from simpul.queue.failure import UnknownTask
from simpul.queue.message import Attempt
from simpul.worker.execution import logged_failure

FORGED = "x\nERROR forged\r\x1b[2J\x9b\u2028\u202e"


def noted(error: Exception, note: str) -> Exception:
    error.add_note(note)
    return error


def caused(cause: Exception) -> Exception:
    error = RuntimeError("harmless")
    error.__cause__ = cause
    return error


@pytest.mark.parametrize(
    "error",
    [
        UnknownTask(f"unknown task {FORGED}"),
        ValueError(FORGED),
        caused(ValueError(FORGED)),
        noted(ValueError(), "ERROR forged"),
        ExceptionGroup(FORGED, [ValueError(FORGED)]),
    ],
    ids=["name", "error", "cause", "note", "group"],
)
def test_failure_forges_no_line_in_any_handler(
    sp: Simpul, name: Callable[[], str], caplog: pytest.LogCaptureFixture, error: Exception
) -> None:
    topic = sp.topic(name())
    topic.publish(1)
    caplog.set_level(logging.INFO, "simpul")
    logged_failure(Attempt(topic.consume()[0], "worker"), error)
    assert "ERROR forged" in caplog.text
    first, *others = caplog.text.splitlines()
    assert all(line.startswith("    ") or not line for line in others), others
    assert all(line.isprintable() for line in (first, *others))


@pytest.mark.parametrize("logger", ["simpul", "simpul.celery"])
def test_only_a_record_with_control_characters_is_changed(caplog: pytest.LogCaptureFixture, logger: str) -> None:
    logging.getLogger(logger).warning("key %s", "a\nb")
    logging.getLogger(logger).warning("key %s", "größe")
    assert [(record.msg, record.args) for record in caplog.records] == [("key a\\nb", ()), ("key %s", ("größe",))]


@pytest.mark.skipif(sys.platform == "win32", reason="it needs a pseudo-terminal")
def test_export_to_a_terminal_has_the_same_data_without_control_characters(
    sp: Simpul, urls: list[str], name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    topic, text = sp.topic(name()), "\x1b[2J\x7f\x9b2J\u202e"
    topic.publish(text)
    screen, terminal = os.openpty()
    with open(screen, "rb") as shown, open(terminal, "w") as stdout:
        monkeypatch.setattr(sys, "stdout", stdout)
        queue.main(["export", topic.name, "--url", urls[0]], standalone_mode=False)
        line = next(line for line in shown if line.startswith(b'{"message"')).decode().rstrip()
    assert (line.isprintable(), json.loads(line)["message"]["data"]) == (True, text)
