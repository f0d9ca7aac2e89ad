"""Environment variables that are checked for every request."""

import os

from simpul.transport.environment import environment_reader


def test_reader_follows_changes_of_the_environment(monkeypatch):
    read = environment_reader("SIMPUL_EXAMPLE")
    monkeypatch.setenv("SIMPUL_EXAMPLE", "é")
    assert read() == "é"
    monkeypatch.delenv("SIMPUL_EXAMPLE")
    assert read() is None


def test_reader_follows_an_environment_that_was_replaced_by_a_dict(monkeypatch):
    read = environment_reader("SIMPUL_EXAMPLE")
    with monkeypatch.context() as patch:
        patch.setattr(os, "environ", {"SIMPUL_EXAMPLE": "1"})
        assert read() == "1"
