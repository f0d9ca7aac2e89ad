from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from simpul import Simpul

from tests.client.worker.program.shop import Shop


@pytest.fixture
def shop(sp: Simpul, name: Callable[[], str], tmp_path: Path) -> Iterator[Shop]:
    shop = Shop(sp, name(), tmp_path)
    yield shop
    for process in shop.processes:
        with process:
            process.kill()
