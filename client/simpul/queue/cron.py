"""Converts cron expressions as people write them to the one form that nodes store."""

import re

_MACROS = {
    "@HOURLY": "0 * * * *",
    "@DAILY": "0 0 * * *",
    "@MIDNIGHT": "0 0 * * *",
    "@WEEKLY": "0 0 * * 0",
    "@MONTHLY": "0 0 1 * *",
    "@YEARLY": "0 0 1 1 *",
    "@ANNUALLY": "0 0 1 1 *",
}
_LONG_NAME = re.compile(
    r"\b(?:JANUARY|FEBRUARY|MARCH|APRIL|JUNE|JULY|AUGUST|SEPT|SEPTEMBER|OCTOBER|NOVEMBER|DECEMBER"
    r"|(?:SUN|MON|TUES|WEDNES|THURS|FRI|SATUR)DAY|TUES|THURS?)\b"
)
_MONTHS = ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"]
_WEEKDAYS = ["SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"]
_FIELDS: tuple[tuple[range, list[str]], ...] = (
    (range(60), []),
    (range(24), []),
    (range(1, 32), []),
    (range(1, 13), _MONTHS),
    (range(7), _WEEKDAYS),
)
"""The values of each field, and their names."""
_FIELD_NAMES = ("minute", "hour", "day of month", "month", "day of week")
_STEP = re.compile(r"[^,/]+/(\d+)", re.ASCII)
_RANGE = re.compile(r"(\w+)-(\w+)(?:/(0*[1-9]\d*))?", re.ASCII)


def normalised(cron: str) -> str:
    """The expression without macros, long names, `?` and ranges that wrap around. What is invalid stays so."""
    text = re.sub(r", ?", ",", " ".join(cron.upper().replace("\N{EN DASH}", "-").split()))
    text = _LONG_NAME.sub(lambda name: name[0][:3], _MACROS.get(text, text))
    fields = ["*" if field == "?" else field for field in text.split()]
    if len(fields) != len(_FIELDS):
        return text
    return " ".join(
        ",".join(_unwrapped(term, *kind) for term in field.split(","))
        for field, kind in zip(fields, _FIELDS, strict=True)
    )


def step_warning(cron: str) -> str | None:
    """A warning if a normalised expression has a step that is larger than its field, such as `*/90` for minutes.

    A list gets none, because `*/100,1-7` is a known way to require both the day of month and the day of week.
    """
    fields = cron.split()
    if len(fields) != len(_FIELDS):
        return None
    for field, name, (values, _) in zip(fields, _FIELD_NAMES, _FIELDS, strict=True):
        step = _STEP.fullmatch(field)
        if step and int(step[1]) > len(values):
            return (
                f"The cron step {field} matches only its first value, because the {name} field has {len(values)} "
                "values and then starts again. For a longer interval, use `every` instead of `cron` "
                "(`every_ms` over HTTP, `everyMs` in TypeScript)."
            )
    return None


def refuse_oversized_step(cron: object) -> None:
    """Raises ValueError for a new schedule with such a step. Nodes accept it, so that stored ones can be imported."""
    if isinstance(cron, str) and (problem := step_warning(normalised(cron))):
        raise ValueError(problem)


def _unwrapped(term: str, values: range, names: list[str]) -> str:
    """`FRI,SAT,SUN` for `FRI-SUN`, and `22,23,0,1` for `22-1`."""
    found = _RANGE.fullmatch(term)
    if found is None:
        return term
    numbers = [str(value) for value in values]
    place_of = {word: place for words in (numbers, names) for place, word in enumerate(words)}
    if names is _WEEKDAYS:
        place_of["7"] = len(values)  # Sunday once more
    first, last = (place_of.get(word.lstrip("0") or "0") for word in found.group(1, 2))
    if first is None or last is None or first <= last:
        return term
    words = names if found[1] in names else numbers
    return ",".join((words[first:] + words[: last + 1])[:: int(found[3] or 1)])
