"""Pages that people write, with parts that are generated. A comment with the part's name stands above each part."""

import re
from collections.abc import Iterable, Mapping

from tools.generate import ROOT

_BLOCK = re.compile(r"(?:\|[^\n]*\n)+|```.*?\n```\n", re.DOTALL)


def with_parts(page: str, parts: Mapping[str, str], block: re.Pattern[str] = _BLOCK) -> str:
    """The page with its parts made anew."""
    return replace_parts((ROOT / page).read_text(encoding="utf-8"), page, parts, block)


def replace_parts(text: str, page: str, parts: Mapping[str, str], block: re.Pattern[str]) -> str:
    """The text of a page with its parts made anew.

    A part that matches `block`, by default a table or a code block, replaces the one below its comment. Any other text
    replaces everything below it.
    """
    for name, part in parts.items():
        above, comment, below = text.partition(f"<!-- {name} -->\n\n")
        assert comment, f"{page} has no comment <!-- {name} -->"  # noqa: S101 - a mistake of ours
        earlier = block.match(below)  # none below a new comment
        rest = below[earlier.end() if earlier else 0 :] if block.match(part) else ""
        text = above + comment + part + rest
    return text


def with_urls_as_code(text: str) -> str:
    """Markdown would turn an example address into a link."""
    return re.sub(r"(?<!\S)https?://\S*[\w/]", r"`\g<0>`", text)


def table(head: Iterable[str], rows: Iterable[Iterable[object]]) -> str:
    titles = list(head)
    lines = (titles, *rows)
    first, *others = (f"| {' | '.join(map(str, line))} |\n" for line in lines)
    return "".join((first, f"|{'---|' * len(titles)}\n", *others))
