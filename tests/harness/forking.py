"""Support for tests that fork the process of pytest."""

import pytest

forks_with_threads = pytest.mark.filterwarnings("ignore:This process .* is multi-threaded:DeprecationWarning")
"""Allows a test to fork while threads run, such as xdist's. From Python 3.15 on, the warning would fail it."""
