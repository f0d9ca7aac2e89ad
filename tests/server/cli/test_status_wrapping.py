"""Commands and links can be copied from the wrapped output of `simpul status` and `simpul check`."""

import click
import pytest

from simpul_server.cli.common import WIDTH
from simpul_server.cli.status import entry
from simpul_server.cluster.faults import detail_and_action
from simpul_server.error_registry import StoreRightsMissing


def lines_of(text: str) -> list[str]:
    return [click.unstyle(line).strip() for line in entry("", text)]


@pytest.mark.parametrize("copied", ["`CONFIG SET appendonly yes`", f"https://{'node.' * 30}example/docs/index.md"])
def test_command_or_link_is_not_split_at_any_position(copied: str) -> None:
    for words_before in range(WIDTH):
        assert any(copied in line for line in lines_of(f"{'a ' * words_before}{copied} and more"))


def test_acl_command_has_its_own_line_without_a_full_stop() -> None:
    rules = f"{'+script|load ' * 20}&simpul:shop.eu:*"
    error = StoreRightsMissing(user="app", address="redis:6379", missing="the command script|load", rules=rules)
    assert f"ACL SETUSER app {rules}" in lines_of(" ".join(detail_and_action(error)))
