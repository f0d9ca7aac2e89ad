"""A clock for the tests of the retry policy."""

import pytest


@pytest.fixture
def now(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """The time, which the test moves on."""
    time_s = [1000.0]
    for module in ("retry_policy", "nodes", "node_order"):
        monkeypatch.setattr(f"simpul.transport.{module}.steady_s", lambda: time_s[0])
    return time_s
