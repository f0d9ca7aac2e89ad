"""The list that `make test-newest-libraries` runs stays true when tests and modules move."""

import re

from tests.harness.support import ROOT

LIST = (ROOT / "tests/private_names.txt").read_text()


def test_listed_tests_exist() -> None:
    """For a missing one, pytest-xdist reports only that no tests ran."""
    for file, name in re.findall(r"^(tests/[\w/]+\.py)(?:::(\w+))?$", LIST, re.MULTILINE):
        source = (ROOT / file).read_text()
        assert not name or f"def {name}(" in source, f"{file} has no {name}"


def test_listed_modules_exist() -> None:
    modules = re.findall(r"[#,] ([\w/]+\.py)", LIST)
    assert modules
    assert [module for module in modules if not (ROOT / "client/simpul" / module).is_file()] == []
