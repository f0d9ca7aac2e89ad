"""A link that any release prints leads to its section, and not only to the page or to a forwarding note."""

from functools import cache

import pytest

from tests.harness.manual_pages import Page, page
from tests.harness.nodes.released_links import destination, released_links

pytestmark = pytest.mark.slow


@cache
def headings_of(name: str) -> set[str]:
    source = page(f"docs/{name}")
    return Page(source.path, source.text.replace("<a id=", "")).anchors


def test_links_are_collected_from_every_kind_of_source() -> None:
    assert set(released_links()) >= {
        "guarantees.md#durability",  # a help text
        "how-to/at-3-am.md#simpulnoleader",  # an alert
        "how-to/troubleshooting.md#503-fence_stale",  # the status, from a table
        "how-to/troubleshooting.md#a-node-is-silent",  # the status, from a constant
        "operate/install.md#sentinel",  # a configuration file
        "operate/kubernetes.md#leave-the-charts-redis",  # the chart
        "reference/errors.md#lock_held",
    }


def test_every_link_that_a_release_prints_leads_to_a_heading() -> None:
    places = {link: destination(link) for link in released_links()}
    assert [link for link, (name, heading) in places.items() if heading not in {"", *headings_of(name)}] == []
