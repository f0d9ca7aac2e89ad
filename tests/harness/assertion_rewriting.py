"""Lets a failed `assert` in a support module show its values. By default pytest does that only in test modules."""

import sys
from pathlib import Path

import pytest

_HARNESS = Path(__file__).parent


def register_support_modules() -> None:
    """Skips what tests/conftest.py has imported already: the simulator, and the base of the harness."""
    folders = [f"tests.{path.name}" for path in _HARNESS.parent.iterdir() if path.is_dir()]
    harnesses = [f"tests.harness.{path.stem}" for path in _HARNESS.glob("*.py")]
    pytest.register_assert_rewrite(*(name for name in folders + harnesses if name not in sys.modules))
