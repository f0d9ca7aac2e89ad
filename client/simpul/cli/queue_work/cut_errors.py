"""Cuts a long error so that its repetitions stay in one group of dead letters.

Groups ignore numbers, ids and email addresses. Each counts as one character here, so that its length does not move the
end of the text.
"""

from __future__ import annotations

import re

_CHARACTER = re.compile(r"(?<![\w.+-])[\w.+-]+@[\w.-]+|(?<![\da-f])[a-f]*\d[\da-f-]*|.", re.IGNORECASE | re.DOTALL)


def characters_of(text: str) -> list[str]:
    """The parts of `text` that each count as one character."""
    return _CHARACTER.findall(text)


def cut(text: str, chars_max: int) -> str:
    return "".join(characters_of(text)[:chars_max])
