"""Files that repeat what another file says are the ones `make generate` would write now."""

import pytest

from tools.generate import ROOT, client_modules, errors, generated_files, path_lists
from tools.generate.endpoints import PAGE
from tools.generate.request_tables import api_page


def test_errors_client_modules_and_api_page_are_current() -> None:
    """The generators that are quick and need no optional package, so that `make test` can run them."""
    files = {**errors.FILES, **path_lists.FILES, **client_modules.FILES, PAGE: api_page}
    stale = [path for path, make in files.items() if (ROOT / path).read_text() != make()]
    assert not stale, "run make generate"


@pytest.mark.slow
def test_generated_files_are_current() -> None:
    stale = [str(path) for path, text in generated_files() if path.read_text() != text]
    assert not stale, "run make generate"
