"""`make generate` keeps the sections of docs/reference/api.md in step with the catalog."""

import pytest

from tools.generate import ROOT
from tools.generate.endpoints import PAGE, endpoint_table, with_sections

TEXT = (ROOT / PAGE).read_text(encoding="utf-8")


def test_new_operation_gets_a_row_and_a_section_at_the_end_of_its_group() -> None:
    without_touch = TEXT[: TEXT.index("### POST /cache/touch")] + TEXT[TEXT.index("### POST /cache/expire") :]
    text = with_sections(without_touch)
    section = text[text.index("### POST /cache/touch") : text.index("## Groups")]
    assert section.count("###") == 1
    assert "<!-- fields of TouchRequest -->" in section
    assert "Errors of its own: [key_absent](errors.md#key_absent), [tag_keys_wanted]" in section
    assert "| [`POST /cache/touch`](#post-cachetouch) | Extend " in endpoint_table(text)
    assert with_sections(text) == text


def test_stale_errors_are_replaced_and_a_remark_after_them_stays() -> None:
    stale = TEXT.replace("[store_nearly_full](errors.md#store_nearly_full), only", "[gone](errors.md#gone), only")
    assert stale != TEXT
    assert with_sections(stale) == TEXT


@pytest.mark.parametrize(
    ("old", "new", "remedy"),
    [("### POST /cache/touch", "### POST /cache/gone", "Remove their sections"), ("Errors of its own", "", "Add `")],
)
def test_section_that_cannot_be_updated_is_reported_with_a_remedy(old: str, new: str, remedy: str) -> None:
    with pytest.raises(SystemExit, match=remedy):
        with_sections(TEXT.replace(old, new))
