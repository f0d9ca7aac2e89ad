"""For which changes of REDIS_URL a node checks Redis again. A needless check can stop a running cluster."""

from pathlib import Path

import pytest

from simpul_server.settings.config import load
from simpul_server.store.risks.gate import RiskGate


def is_checked_again(folder: Path, *urls: str) -> bool:
    """Whether the last start checks Redis, after a node has run with each earlier URL."""

    def start(url: str) -> RiskGate:
        return RiskGate(load({"SIMPUL_DATA": str(folder), "REDIS_URL": url}))

    for url in urls[:-1]:
        start(url).record_pass()
    return bool(start(urls[-1]).risks_to_check)


@pytest.mark.parametrize(
    "urls",
    [
        ("redis+group://a,b,c", "redis+group://:new@c,b,a:6379/0"),
        ("redis+group://a,b,c", "redis+group://a,b"),
        ("redis+sentinel://a/main", "redis+sentinel://a,b,c/main"),
        ("redis+sentinel://a,b/main", "redis+sentinel://b,c/main", "redis+sentinel://c,d/main"),
        ("redis+cluster://a,b,c", "redis+cluster://a,b,d"),
    ],
    ids=" then ".join,
)
def test_url_that_leads_to_the_same_servers_is_not_checked_again(tmp_path: Path, urls: tuple[str, ...]) -> None:
    assert not is_checked_again(tmp_path, *urls)


@pytest.mark.parametrize(
    "urls",
    [
        ("redis+group://a,b,c", "redis+group://a,b,d"),
        ("redis+group://a,b,c", "redis://a"),
        ("redis+group://a,b,c", "redis+cluster://a,b,c"),
        ("redis+sentinel://a,b/main", "redis+sentinel://c,d/main"),
        ("redis+sentinel://a,b/main", "redis+sentinel://a,b/other"),
        ("redis+sentinel://a,b/main", "redis+sentinel://a,b/main?db=1"),
    ],
    ids=" then ".join,
)
def test_url_with_other_servers_topology_or_database_is_checked_again(tmp_path: Path, urls: tuple[str, ...]) -> None:
    assert is_checked_again(tmp_path, *urls)
