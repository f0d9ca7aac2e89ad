"""A program that was written against a release keeps working."""

import pytest

from tools.generate.public_surface import PATH, broken, present, recorded


def test_public_surface_of_every_release_still_exists() -> None:
    assert {line.split()[0] for line in recorded()} >= {"http", "error", "command", "setting", "metric", "python"}
    lost = "\n".join(broken(recorded(), present()))
    assert not lost, (
        f"This change breaks programs that rely on these lines of {PATH}:\n{lost}\n"
        "Keep the old name or default beside the new one. A line that was released is never removed from the list. "
        "If no release had these lines, delete them there."
    )


@pytest.mark.parametrize(
    ("promised", "now", "reported"),
    [
        ("a: default 5", "a: default 6", "default 6"),
        ("a: exists", "b: exists", "gone"),
        ("a: at most 10", "a: at most 9", "at most 9"),
        ("a: at most inf", "a: at most 9", "at most 9"),
        ("a: at least 2", "a: at least 3", "at least 3"),
        ("a: at most 10", "b: at most 10", "gone"),
        ("a: requires nothing", "a: requires x", "requires x"),
        ("a: at most 10", "a: at most 11", None),
        ("a: at least 2", "a: at least -inf", None),
        ("a: requires x y", "a: requires y", None),
        ("a: requires x", "a: requires nothing", None),
    ],
)
def test_a_removal_a_new_default_or_a_narrower_limit_is_a_break(promised: str, now: str, reported: str | None) -> None:
    assert broken([promised], {now, "c: exists"}) == ([f"{promised}  (now: {reported})"] if reported else [])
