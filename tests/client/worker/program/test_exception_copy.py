"""An exception of a child process, as its parent logs it."""

import traceback
from types import SimpleNamespace
from typing import Any

import pytest
from simpul.queue.failure import failure_of
from simpul.worker_program.frames import Ended, Reader


def in_parent(error: BaseException) -> BaseException:
    reader = Reader()
    attempt: Any = SimpleNamespace(message=SimpleNamespace(is_settled=False), is_finished=False, ending="failed")
    reader.add(Ended.of(attempt, failure_of(error)).encoded())
    return reader.next().outcome().exception


def test_a_group_with_a_context_is_formatted_like_the_original() -> None:
    def fail() -> None:
        try:
            raise OSError("disk")
        except OSError:
            raise ExceptionGroup("both", [ValueError("one"), TypeError("two")])  # noqa: B904

    def lines(error: BaseException) -> list[str]:
        return [line for line in "".join(traceback.format_exception(error)).splitlines() if line.strip("| ^~")]

    with pytest.raises(ExceptionGroup) as raised:
        fail()
    assert lines(in_parent(raised.value)) == lines(raised.value)


def test_a_cycle_of_causes_and_an_undecodable_text_are_copied() -> None:
    first, second = OSError("\udcff"), OSError("second")
    first.__cause__, second.__cause__ = second, first
    copy = in_parent(first)
    assert (str(copy), str(copy.__cause__)) == ("?", "second")
