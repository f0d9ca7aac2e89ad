"""Which flavour a model runs on decides how much of it is explored. `make model` explores more."""

import pytest

from tests.harness.support import OWN_FLAVOUR


@pytest.fixture
def examples_max(request: pytest.FixtureRequest) -> int:
    return 20 if request.node.callspec.params["any_server"] == OWN_FLAVOUR else 6
