"""Long lists of records are checked column by column. One row that differs from all others must not slip through."""

from datetime import UTC, datetime, timedelta, timezone
from typing import Annotated, Any

import pytest
from pydantic import AfterValidator, BaseModel
from simpul.common.payload.values import pack, unpack

ROWS = 20
NOON = datetime(2026, 1, 1, 12, tzinfo=UTC)


def without_microseconds(moment: datetime) -> datetime:
    return moment.replace(microsecond=0)


class Visit(BaseModel):
    at: Annotated[datetime, AfterValidator(without_microseconds)]
    note: str | None = None


def visits_with(position: int, **fields: Any) -> list[Visit]:
    visits = [Visit(at=NOON) for _ in range(ROWS)]
    for name, value in fields.items():
        setattr(visits[position], name, value)
    return visits


@pytest.mark.parametrize("position", [0, ROWS - 1])
def test_one_model_with_another_set_field_keeps_it(position: int) -> None:
    visits = visits_with(position, note=None)
    packed = pack(visits, list[Visit], "visits")
    copies = unpack(packed.json, list[Visit], packed.notes, "visits")
    assert [copy.model_fields_set for copy in copies] == [visit.model_fields_set for visit in visits]


@pytest.mark.parametrize("position", [0, ROWS - 1])
@pytest.mark.parametrize(
    "moment",
    [NOON.replace(microsecond=1), NOON.replace(tzinfo=timezone(timedelta(seconds=20)))],
    ids=["changed by a validator", "seconds in its offset"],
)
def test_one_time_that_would_arrive_as_another_instant_is_reported(position: int, moment: datetime) -> None:
    change = pack(visits_with(position, at=moment), list[Visit], "visits").change
    assert str(change).startswith(f"visits[{position}].at would arrive with another value")
