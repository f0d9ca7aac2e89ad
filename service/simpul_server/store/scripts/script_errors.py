"""Adds the source file and line to the errors that Redis reports for a script."""

import re

from simpul_server.store.connection.error_replies import is_script_failure
from simpul_server.store.connection.redis_error_texts import with_location
from simpul_server.store.lua_build.bundle import LuaScript
from simpul_server.store.lua_build.source_map import LINE_IN_ERROR, source_line

_COMPILE_ERROR = re.compile(rf"Error compiling script.*?{LINE_IN_ERROR.pattern}: (.*)")


def located_error(script: LuaScript, text: str) -> str:
    """The error of a call. It has a location if the script has failed, and not if Redis has refused it."""
    line = LINE_IN_ERROR.search(text)
    if line is None or not is_script_failure(text):
        return text
    return with_location(text, script.name, _location(script, line[1]))


def syntax_error(script: LuaScript, text: str) -> str | None:
    """The location and message of an error of SCRIPT LOAD. None if it is no syntax error."""
    error = _COMPILE_ERROR.search(text)
    if error is None:
        return None
    message = re.sub(r"(?<= at )line (\d+)", lambda line: _location(script, line[1]), error[2].strip())
    return f"{_location(script, error[1])}: {message}"


def _location(script: LuaScript, line: str) -> str:
    return source_line(script.source, int(line)) or f"line {line} of the built {script.name}, whose sources differ here"
