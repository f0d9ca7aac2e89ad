"""An export whose pages come from nodes of 0.13.0 and of this checkout, as behind a load balancer in an upgrade."""

import subprocess
import sys
from itertools import cycle, islice
from types import ModuleType
from typing import Any

import pytest

from simpul_server.queue.admin import export
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.nodes.releases import COMMITS, require_commit
from tests.harness.support import ROOT

pytestmark = pytest.mark.slow
PAGES_MAX = 60


@pytest.fixture
def released(monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    """The export module of 0.13.0."""
    require_commit(COMMITS["0.13.0"])
    path = f"{COMMITS['0.13.0']}:service/simpul_server/queue/admin/export.py"
    source = subprocess.run(["git", "show", path], cwd=ROOT, capture_output=True, check=True).stdout
    # The module runs among this checkout's modules, in which these names have changed.
    source = source.replace(b"rank=Rank.BEGINNING", b"priority=Rank.NEW_REQUEST").replace(b"Rank", b"CallPriority")
    module = ModuleType("released_export")
    monkeypatch.setitem(sys.modules, module.__name__, module)
    exec(compile(source, path, "exec"), vars(module))  # noqa: S102 - our own release
    return module


@pytest.mark.parametrize("has_new_scripts", [False, True])
@pytest.mark.parametrize("rotation", ["new", "new old", "old new", "new new old", "old new new", "old old new"])
async def test_export_through_mixed_nodes_ends_and_has_every_message(
    direct_node: DirectNode, released: ModuleType, rotation: str, has_new_scripts: bool
) -> None:
    if not has_new_scripts:
        direct_node.hide_arguments("queue.export", "only_cleanups")
    published: set[str] = set()
    messages: list[dict[str, Any]] = [{"data": 0, "priority": 5}] * 250 + [{"data": 0, "key": "zz"}] * 150
    for offset in range(0, len(messages), 100):
        published.update((await direct_node.ask("/queue/publish", topic="t", messages=messages[offset:][:100]))["ids"])

    exported: set[str] = set()
    cursor = ""
    for name in islice(cycle(rotation.split()), PAGES_MAX):
        module = export if name == "new" else released
        page = await module._page_at(direct_node.queues, direct_node.queues.topics.get("t"), module._cursor_in(cursor))
        exported.update(message.id for message in page.messages)
        if page.cursor is None:
            break
        cursor = page.cursor
    else:
        pytest.fail(f"the export has not ended after {PAGES_MAX} pages")
    assert exported == published
