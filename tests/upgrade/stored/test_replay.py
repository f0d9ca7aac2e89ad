"""A committed entry replays to the same state in every release."""

import ast
import importlib
import pkgutil
from pathlib import Path
from typing import get_args

import msgspec

from simpul_server.api.scope import key_id_of
from simpul_server.decisions.replicated import commands, rules, state
from simpul_server.decisions.replicated.commands import CLUSTER_SETTINGS, ActivateScripts, ChangeSetting, StageScripts
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.keys import partition_number
from simpul_server.store.lua_build.bundle import pack
from tests.harness.in_process.fenced_redis import Log
from tests.harness.in_process.small_script_set import small_set

FROZEN = {
    "ACTIVATIONS_KEPT": 16,
    "ADOPTED_MAX": 64,
    "FIELDS": 3,
    "FORCED_HOLDS_KEPT": 1_000,
    "FORCED_KEPT": 64,
    "FORCED_TOKENS_KEPT": 1_000,
    "GENERATIONS_KEPT": 64,
    "GENERATION_MAX": 2**17 - 1,
    "KEYS_MAX": 10_000,
    "LEASE_COVER_MS_DEFAULT": 60_000,
    "LEASE_MS_MAX": 86_400_000,
    "LEASE_MS_MIN": 50,
    "LOCK_HOLDERS_SHOWN_MAX": 100,
    "LOST_DISKS_MAX": 1_000,
    "MIGRATED_LAYOUT": 2,
    "NAME_BYTES_MAX": 512,
    "NODES_MAX": 256,
    "PARTITIONS": 64,
    "REQUEST_ID_BYTES_MAX": 512,
    "SCOPES_MAX": 64,
    "SETS_KEPT": 8,
    "SKIPPED_TO_MAX": 2**16 - 1,
    "TENANTS_MAX": 1_000,
}
"""The numbers by which released entries are judged. To change one, add a command, or a rule for later entries."""
FROZEN_SETTINGS = {
    "snapshot_entries": (4_096, 16, 1_000_000),
    "outcomes_kept": (4_096, 16, 10_000),
    "quarantine": (1, 0, 1),
    "delegation_ms": (10_000, 1_000, 600_000),
    "owner_silent_ms": (5_000, 1_000, 600_000),
    "lock_history": (0, 0, 1),
}
COMMANDS_OF_VERSION_4 = 18
RULES = [importlib.import_module(f"{rules.__name__}.{one.name}") for one in pkgutil.iter_modules(rules.__path__)]


def test_the_limits_and_defaults_that_rules_read_never_change() -> None:
    found = {(name, vars(one)[name]) for one in (*RULES, commands, state) for name in FROZEN.keys() & vars(one)}
    assert found == set(FROZEN.items())
    for name, frozen in FROZEN_SETTINGS.items():
        assert msgspec.structs.astuple(CLUSTER_SETTINGS[name])[:3] == frozen
    assert (partition_number(b"r1"), partition_number(b"a{r1}"), key_id_of(bytes(range(32)))) == (
        49,
        49,
        "000102030405",
    )


def test_rules_compute_nothing_with_code_that_changes_for_other_reasons() -> None:
    trees = [ast.parse(Path(str(one.__file__)).read_text()) for one in RULES]
    imported = {str(node.module) for tree in trees for node in ast.walk(tree) if isinstance(node, ast.ImportFrom)}
    ours = {
        name.partition(".")[2] for name in imported if name.startswith("simpul_server.") and ".replicated" not in name
    }
    assert ours <= {"error_registry", "keys", "limits", "api.scope"}


def test_each_later_command_says_which_version_added_it() -> None:
    assert len(set(get_args(commands.Command)) - set(commands.SINCE)) == COMMANDS_OF_VERSION_4
    assert all(4 < version <= commands.VERSION for version in commands.SINCE.values())


def test_a_repeat_is_recognized_whichever_release_encodes_it() -> None:
    short = msgspec.msgpack.encode(["id", ["change_setting", "quarantine", 0], 0])
    full = commands.encode(commands.Request("id", ChangeSetting("quarantine", 0)))
    other = commands.encode(commands.Request("id", ChangeSetting("quarantine", 0, expected=1)))
    for entries in ((short, full, other), (full, short, other)):
        machine = DecisionMachine()
        assert [machine.apply(1, entry).code for entry in entries] == ["ok", "ok", "request_id_reused"]


def test_only_a_first_activation_leaves_layout_2_and_nothing_returns_to_it() -> None:
    log, old, new = Log(), small_set(1, layout=2, reads=(1, 2)), small_set(2)
    for one in (old, new):
        log.decide(StageScripts(one.version, pack(one)))
    steps = [(old, ""), (old, ""), (new, old.version), (new, ""), (new, ""), (old, new.version)]
    entries = [commands.Request(f"step {at}", ActivateScripts(one.version, was)) for at, (one, was) in enumerate(steps)]
    codes = [log.machine.apply(9, commands.encode(entry)).code.removeprefix("script_set_") for entry in entries]
    assert codes == ["ok", "moved", "strands_data", "ok", "moved", "strands_data"]
