"""A reader of a script's header learns its success and its usual refusal, also if a module declares them."""

from functools import cache
from pathlib import Path

import pytest

from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.lua_header import MODULE_REPLY, header_and_body, replies_of
from simpul_server.store.lua_build.lua_source import read_lua
from tests.harness.support import ROOT

LUA = ROOT / "lua"
SHARED_REFUSALS = {
    "CLOCK_AHEAD",
    "DUTY_STALE",
    "FENCE_MISSING",
    "FENCE_STALE",
    "REQUEST_ID_REUSED",
    "SUBSCRIPTION_UNKNOWN",
    "TOPIC_KEYS_WANTED",
}
"""The refusals that say nothing about the operation itself, and that headers may leave out."""
NEVER_REFUSE = {"queue.consume", "queue.limit_deliveries", "queue.publish_each", "queue.undeliver"}
"""These scripts get refusals from their modules, but skip the item instead of returning the refusal."""


def header_of(path: Path) -> list[str]:
    return header_and_body(read_lua(path))[0]


@cache
def header_lines():
    return {
        f"{path.relative_to(LUA).parts[0]}.{path.stem}": [line.strip() for line in header_of(path)]
        for path in bundle.script_files(LUA)
    }


def contract_codes(name):
    return {reply.code.upper() for reply in bundle.shipped().scripts[name].replies}


def header_codes(name):
    lines = header_lines()[name]
    replies = lines[lines.index("Replies:") :] if "Replies:" in lines else []
    return {line.split()[0].rstrip(":") for line in replies} & contract_codes(name)


def test_every_header_names_the_success_of_its_script():
    silent = [name for name in header_lines() if "OK" in contract_codes(name) - header_codes(name)]
    assert not silent, "Add a line 'OK (from MODULE): meaning' to these headers: see lua/README.md#replies"


def test_every_header_names_a_refusal_if_its_script_has_one():
    refusals = {name: contract_codes(name) - SHARED_REFUSALS - {"OK"} for name in header_lines().keys() - NEVER_REFUSE}
    silent = {name: codes for name, codes in refusals.items() if codes and not codes & header_codes(name)}
    assert not silent, "Name the usual one of these refusals in each header: see lua/README.md#replies"


@pytest.mark.parametrize(
    ("name", "code"), [("lock.acquire", "LOCK_HELD"), ("lock.renew", "LOCK_LOST"), ("queue.publish", "TOPIC_FULL")]
)
def test_headers_of_the_main_scripts_name_their_usual_refusal(name, code):
    assert code in header_codes(name)


def test_reply_from_a_module_is_in_the_contract_and_declared_by_that_module():
    for name, lines in header_lines().items():
        for found in filter(None, map(MODULE_REPLY.match, lines)):
            code, module = found["code"], found["module"]
            assert code in contract_codes(name), f"{name} never replies {code}: remove the line from its header"
            declared = {line.split()[0].rstrip(":") for line in header_of(LUA / f"{module}.lua") if line}
            assert code in declared, f"{name}: {module} does not declare {code}: name the module that does"


def test_reply_from_a_module_adds_nothing_to_the_contract():
    own = "LIMIT_MISMATCH limit: another limit"
    assert replies_of("lock.a", f"OK (from lock/lib/grant): granted\n{own}") == replies_of("lock.a", own)
