"""Notes restore the standard types where an annotation leaves a part open, and text is not taken for Base64."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from pathlib import Path
from typing import Annotated, Any, TypedDict
from uuid import UUID
from zoneinfo import ZoneInfo

import pytest
from dateutil import tz
from simpul import current_job
from simpul.common.payload.value_changed import ValueChanged
from simpul.common.payload.values import json_of, notes_of, pack, pack_result, unpack_result
from simpul.tasks.functions import TaskCall, TaskFunction, _decode_call, call_by_name
from simpul.testing import SimpulFixture

from tests.client.worker import drained

movable_url, sp, asp = drained.movable_url, drained.sp, drained.asp

ID = UUID(int=7)
NINE_IN_ROME = datetime(2030, 3, 30, 9, tzinfo=ZoneInfo("Europe/Rome"))


class Size(Enum):
    SMALL = 1


class Event(TypedDict):
    id: UUID
    detail: dict[str, Any]


@dataclass
class File:
    content: bytes


def task_of(kind: Any) -> TaskFunction:
    def show(value) -> None: ...

    if kind is not None:
        show.__annotations__["value"] = kind
    return TaskFunction(show, "show", None)


def received(call: TaskCall, kind: Any) -> Any:
    args, _ = task_of(kind).arguments(_decode_call(json_of(call)), notes_of(call))
    return args[0]


def by_name(value: Any, kind: Any) -> Any:
    return received(call_by_name("show", [value], None), kind)


def as_result(value: Any, kind: Any) -> Any:
    packed = pack_result(value, kind)
    return unpack_result(packed.json, kind, packed.notes, "the result")


@pytest.mark.parametrize("send", [by_name, as_result])
@pytest.mark.parametrize(
    "part",
    [
        ID,
        Decimal("9.90"),
        NINE_IN_ROME,
        datetime(2030, 1, 1),
        date.min,
        time(9),
        timedelta(days=-1, microseconds=1),
        b"\xff\x00",
        {ID},
        {7: 12, "a": ID, date.min: 1},
        [Decimal(1), Decimal(2), "3"],
        [{"id": row, "at": NINE_IN_ROME if row % 3 else None} for row in range(10)],
    ],
    ids=lambda part: type(part).__name__,
)
def test_standard_type_is_restored_inside_a_bare_dict(send: Any, part: Any) -> None:
    assert repr(send({"part": part}, dict)) == repr({"part": part})


@pytest.mark.parametrize("send", [by_name, as_result])
@pytest.mark.parametrize(
    ("kind", "value"),
    [
        (set, {ID, "a", 1, date.min}),
        (object, ID),
        (tuple, (ID, 1)),
        (tuple[str, Any], (str(ID), ID)),
        (dict[int, Any], {7: Decimal(1)}),
        (Annotated[Mapping[str, Any] | None, "comment"], {"id": ID}),
        (Sequence[dict], [{7: b"a"}]),
        (Event, {"id": ID, "detail": {"id": ID}}),
    ],
)
def test_standard_type_is_restored_in_the_open_part_of_an_annotation(send: Any, kind: Any, value: Any) -> None:
    assert send(value, kind) == value


@pytest.mark.parametrize(
    ("value", "kind", "expected"),
    [
        (ID, None, ID),
        (frozenset({1}), Any, frozenset({1})),
        (ID, str, str(ID)),
        ({7: Decimal(1)}, dict[str, str], {"7": "1"}),
        ((ID, ID), tuple[str, Any], (str(ID), ID)),
        ({Decimal(1), Decimal(2), "3"}, list, [Decimal(1), Decimal(2), "3"]),
    ],
)
def test_receiver_of_an_enqueue_by_name_gets_the_type_that_it_has_chosen(value: Any, kind: Any, expected: Any) -> None:
    assert repr(by_name(value, kind)) == repr(expected)


@pytest.mark.parametrize("send", [by_name, as_result])
@pytest.mark.parametrize(
    ("value", "kind", "corrected"),
    [
        ([ID, Path("a")], list, tuple[UUID, Path]),
        ([Size.SMALL], list, list[Size]),
        ([File(b"a")], list, list[File]),
        ({7: 12}, dict[str, Any], dict[int, Any]),
        ({0.5: 1}, dict, dict[float, int]),
        ({"pairs": {(1, 2)}}, dict, dict[str, set[tuple[int, int]]]),
        ({7: 1, "7": 2}, dict, None),
        ({"members": {Decimal(1), "1"}}, dict, None),
    ],
)
def test_other_type_in_an_open_part_waits_for_an_annotation(send: Any, value: Any, kind: Any, corrected: Any) -> None:
    with pytest.raises(ValueChanged, match="Deploy"):
        send(value, kind)
    if corrected is not None:
        assert send(value, corrected) in (value, tuple(value))


def test_result_is_not_restored_against_its_annotation() -> None:
    with pytest.raises(ValueChanged, match="would be read as str instead of Decimal"):
        as_result({"price": Decimal(1)}, dict[str, str])


@pytest.mark.parametrize("name", ["Path", "this.s", "UUID"])
def test_notes_build_no_class_outside_of_the_standard_types_and_quote_no_value(name: str) -> None:
    notes = b'{"standard":"%b"}' % name.encode()
    with pytest.raises(ValueChanged, match=f"cannot be read as {name}") as refused:
        unpack_result(b'"hunter2"', object, notes, "the result")
    assert "hunter2" not in str(refused.value)


def test_job_by_name_and_its_step_get_their_types_in_the_first_run_and_in_a_replay(sp: SimpulFixture) -> None:
    seen = []

    def head_object() -> dict:
        return {"LastModified": datetime(2030, 1, 1, tzinfo=tz.tzutc()), "Metadata": {}}

    @sp.task("files")
    def inspect(file_id) -> None:
        seen.append((file_id, current_job().step("head", head_object)["LastModified"]))
        current_job().sleep("pause", 1)

    sp.enqueue("files", "inspect", [ID])
    sp.drain()
    sp.advance(1)
    sp.drain()
    assert seen == [(ID, datetime(2030, 1, 1, tzinfo=UTC))] * 2


@pytest.mark.parametrize(
    ("kind", "value", "corrected"),
    [
        (bytes, "name", str),
        (bytearray | None, "name", str),
        (dict[str, list[bytes]], {"a": ["name"]}, dict[str, list[str]]),
    ],
)
def test_text_for_bytes_is_refused_instead_of_decoded_as_base64(kind: Any, value: Any, corrected: Any) -> None:
    with pytest.raises(TypeError, match=r"would arrive as byte\w+ instead of str"):
        task_of(kind).call([value], {})
    call_in_job = task_of(kind).call([value], {}, is_in_job=True)
    with pytest.raises(ValueChanged):
        received(call_in_job, kind)
    assert received(call_in_job, corrected) == value
    with pytest.raises(ValueChanged):
        as_result(value, kind)
    assert pack(value, kind, "the value", "plain").change


@pytest.mark.parametrize(
    ("kind", "value", "corrected"),
    [
        (bytes, "name", str),
        pytest.param(bytes, "name" * 200, str, id="long"),
        (dict[str, list[bytearray]], {"a": ["name"]}, dict[str, list[str]]),
        (list[bytes], [b"a", "name"], tuple[bytes, str]),
        (tuple[bytes, Any], ["name", b"a"], tuple[str, Any]),
    ],
)
def test_text_for_bytes_waits_for_an_annotation_if_it_was_sent_by_name(kind: Any, value: Any, corrected: Any) -> None:
    with pytest.raises(ValueChanged, match="the argument value would be read as Base64"):
        by_name(value, kind)
    assert by_name(value, corrected) in (value, tuple(value))


def test_bytes_by_name_and_base64_of_other_languages_are_read_as_bytes() -> None:
    assert by_name([b"name", bytearray(b"name"), b"", ""], list[bytes]) == [b"name", b"name", b"", b""]
    assert by_name([{"content": "YQ=="}, None], tuple[File, bytes | None]) == (File(b"a"), None)
    assert received(TaskCall("show", ["YQ=="]), bytes) == b"a"


def test_json_of_a_record_with_bytes_is_still_converted() -> None:
    kind = tuple[File, bytes | None]
    assert received(task_of(kind).call([[{"content": "YQ=="}, None]], {}), kind) == (File(b"a"), None)
