"""The tests of a class share one set of hosts, and run in order. The journals are saved in build/hosts/journals."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.hosts import image
from tests.hosts.site import Site, bare_site, copy_work_tree


@pytest.fixture(scope="module")
def new(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return copy_work_tree(tmp_path_factory.mktemp("new"))


@pytest.fixture(scope="class")
def old(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The source of the version in the attribute `release` of the test's class."""
    return Release(COMMITS[request.cls.release], tmp_path_factory.mktemp("old")).tree


@pytest.fixture(scope="class")
def site(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    checkouts = ("old", "new") if hasattr(request.cls, "release") else ("new",)
    image.prepare(map(request.getfixturevalue, checkouts))
    folder = tmp_path_factory.mktemp("hosts")
    with bare_site(folder, image.FOLDER / "journals" / request.cls.__name__) as started:
        yield started
    shutil.rmtree(folder)
