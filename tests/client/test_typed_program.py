"""Pyright understands the client's types as mypy does."""

import pytest

from tests.harness.pyright import assert_passes_pyright
from tests.harness.support import ROOT


@pytest.mark.release
def test_pyright_knows_the_type_of_the_data_of_a_message() -> None:
    assert_passes_pyright(ROOT, "tests/client/typed_program.py")
