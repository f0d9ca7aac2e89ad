"""Keeps scripts atomic while a slot of Redis Cluster migrates.

Redis starts a script in a migrating slot if all its keys exist, and repeats that check for each command. So a script
that removes or empties a key is aborted when it next uses that key, and its earlier writes stay.

On Redis Cluster, each script that can remove a key is therefore called with one more key, which never exists. Both
primaries then refuse the call before it begins, and it is sent again after the move (topology/cluster.py).
"""

import re
from dataclasses import replace

from simpul_server.store.lua_build.bundle import LuaScript, ScriptSet

_REMOVING_COMMAND = re.compile(r'"[A-Z]*(DEL|UNLINK|REM|POP|TRIM|MOVE|RENAME|STORE|EXPIREAT)[A-Z]*"')
"""PEXPIRE is not among them, because scripts give it only positive times."""
_DROP_LAST_KEY = "KEYS[#KEYS] = nil "


def for_redis_cluster(script_set: ScriptSet) -> ScriptSet:
    """The set in which scripts that can remove a key take the absent key after their own."""
    scripts = {
        name: script.with_prelude(_DROP_LAST_KEY) if _REMOVING_COMMAND.search(script.source) else script
        for name, script in script_set.scripts.items()
    }
    return replace(script_set, scripts=scripts)


def takes_absent_key(script: LuaScript) -> bool:
    return script.source.startswith(_DROP_LAST_KEY)
