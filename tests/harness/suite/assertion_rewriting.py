"""Lets a failed `assert` in a support module show its values. By default pytest does that only in test modules."""

import sys
from pathlib import Path

import pytest

_TESTS = Path(__file__).parents[2]


def register_support_modules() -> None:
    """Skips what tests/conftest.py has imported already: the simulator, and the base of the harness."""
    folders = [f"tests.{path.name}" for path in _TESTS.iterdir() if path.is_dir()]
    files = [path.relative_to(_TESTS.parent) for path in _TESTS.glob("harness/**/*.py")]
    harnesses = [".".join(file.with_suffix("").parts) for file in files]
    pytest.register_assert_rewrite(*(name for name in folders + harnesses if name not in sys.modules))
