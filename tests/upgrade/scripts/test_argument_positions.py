"""An EVALSHA call that was written for the last release passes its arguments by position."""

import json

import pytest

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.releases import LATEST, Release, require_commit

_PRINT_ARGUMENTS = """
import json
from PACKAGE.store.lua_build.bundle import shipped
print(json.dumps({name: [argument.name for argument in script.args] for name, script in shipped().scripts.items()}))
"""


@pytest.mark.slow
def test_new_arguments_of_scripts_follow_those_of_the_last_release(tmp_path):
    require_commit(LATEST)
    released = json.loads(Release(LATEST, tmp_path).run(_PRINT_ARGUMENTS))
    current = {name: [argument.name for argument in script.args] for name, script in shipped().scripts.items()}
    assert "lock.inspect" in released
    for name in sorted(released.keys() & current.keys()):
        assert current[name][: len(released[name])] == released[name], name
