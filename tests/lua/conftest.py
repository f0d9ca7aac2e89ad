"""The scripts under test on each flavour of server."""

import pytest

from tests.harness.support import RedisServer
from tests.lua.runner import Runner


@pytest.fixture
def run(any_server: RedisServer) -> Runner:
    return Runner(any_server)
