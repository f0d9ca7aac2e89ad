"""Selects tests by the Redis servers that they name, in a parameter or with the marker `needs_server`."""

from collections import defaultdict

import pytest

from tests.harness.support import FLAVOURS, OWN_FLAVOUR, server_binaries

_SINGLE_SCRIPTS = ("tests/lua/cache/", "tests/lua/lock/", "tests/lua/queue/")


def select(items: list[pytest.Item]) -> None:
    """Drop the tests of servers that are not installed. Repeats on other than the machine's own are slow tests."""
    items[:] = [item for item in items if _flavours_of(item) <= server_binaries().keys()]
    for item in items:
        if _flavours_of(item) - {OWN_FLAVOUR}:
            item.add_marker(pytest.mark.slow)


def leave_repeats_to_release(items: list[pytest.Item]) -> None:
    """Of the slow cases that differ only in their server, CI runs the one with the oldest.

    CI covers two further versions anyway: quick tests use the machine's own server, and other slow tests the newest.
    CI does not repeat the quick tests of individual Lua scripts, because test_every_script.py calls each script on the
    oldest server.
    """
    quick_ids = {item.nodeid for item in items if not item.get_closest_marker("slow")}
    repeats = defaultdict(dict)
    for item in items:
        if not hasattr(item, "callspec") or not item.get_closest_marker("slow") or item.get_closest_marker("release"):
            continue
        if len(flavours := _flavours_of(item)) == 1:
            (flavour,) = flavours
            if item.nodeid.startswith(_SINGLE_SCRIPTS) and item.nodeid.replace(flavour, OWN_FLAVOUR) in quick_ids:
                item.add_marker(pytest.mark.release)
            repeats[item.nodeid.replace(flavour, "")][flavour] = item
    for by_flavour in repeats.values():
        for flavour in sorted(by_flavour, key=FLAVOURS.index)[1:]:
            by_flavour[flavour].add_marker(pytest.mark.release)


def missing() -> list[str]:
    return [flavour for flavour in FLAVOURS if flavour not in server_binaries()]


def _flavours_of(item: pytest.Item) -> set[str]:
    parameters = item.callspec.params.values() if hasattr(item, "callspec") else ()
    marked = {flavour for marker in item.iter_markers("needs_server") for flavour in marker.args}
    return marked | {value for value in parameters if isinstance(value, str) and value in FLAVOURS}
