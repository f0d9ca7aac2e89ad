"""Compares the leader's decisions with testdata/. traces.py describes those files, and rewrites them."""

import pytest

from tests.harness.support import DEFAULT_FLAVOUR
from tests.server.decisions.generations.traces import FILES, replay


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)
async def test_leader_decisions_match_the_expected_trace(servers, file):
    expected = file.read_text()
    assert await replay(servers[DEFAULT_FLAVOUR].port, expected) == expected
