"""Log lines for people, one for each event: `08:30:01 n1 info  store  Redis at 127.0.0.1:6379 is up`.

The columns are the time of day, the process, the level, the area (the logger's name below `simpul`) and the event.
"""

import logging
import os
import sys
from collections.abc import Mapping
from typing import TextIO

from simpul.common.output.journal_priority import stderr_handler

from simpul_server.settings.config import Config

_RESET = "\x1b[0m"
_DIM = "\x1b[2m"
_LEVEL_COLOURS = {"debug": _DIM, "info": "\x1b[32m", "warn": "\x1b[33m", "error": "\x1b[31m", "fatal": "\x1b[1;31m"}
_SPEAKER_COLOURS = ("\x1b[36m", "\x1b[35m", "\x1b[34m", "\x1b[33m", "\x1b[32m")
_LEVEL_WORDS = {"WARNING": "warn", "CRITICAL": "fatal"}
_AREA_WORDS = {"uvicorn.error": "http", "uvicorn": "http", "py.warnings": "python"}

_MESSAGE_CONTROLS = {code: repr(chr(code))[1:-1] for code in (*range(32), *range(127, 160))}
_TRACE_CONTROLS = {code: text for code, text in _MESSAGE_CONTROLS.items() if chr(code) not in "\n\t"}


class LineFormatter(logging.Formatter):
    """One line for each event. A traceback follows its event, indented."""

    def __init__(self, speaker: str, *, colour: bool) -> None:
        super().__init__(datefmt="%H:%M:%S")
        self._speaker = speaker
        self._colour = colour

    def format(self, record: logging.LogRecord) -> str:
        level = _LEVEL_WORDS.get(record.levelname, record.levelname.lower())
        area = _AREA_WORDS.get(record.name, record.name.removeprefix("simpul."))
        # Messages contain names from requests. A newline or an escape sequence in a name must not forge a second line.
        message = record.getMessage().translate(_MESSAGE_CONTROLS)
        columns = [
            self._paint(_DIM, self.formatTime(record, self.datefmt)),
            self._paint(_speaker_colour(self._speaker), self._speaker),
            self._paint(_LEVEL_COLOURS.get(level, ""), f"{level:<5}"),
            self._paint(_DIM, f"{area:<9}"),
            message,
        ]
        return " ".join(columns) + self._traceback(record)

    def _traceback(self, record: logging.LogRecord) -> str:
        if not record.exc_info:
            return ""
        text = self.formatException(record.exc_info).translate(_TRACE_CONTROLS)
        return "".join(f"\n    {line}" for line in text.splitlines())

    def _paint(self, colour: str, text: str) -> str:
        return f"{colour}{text}{_RESET}" if self._colour and colour else text


def configure(config: Config) -> None:
    """Send this process's log lines to standard error. If this is called again, the last call applies."""
    setup(config.node_id, level=config.log_level, colour=wants_colour(config.log_colour, sys.stderr, os.environ))


def setup(speaker: str, *, level: str, colour: bool) -> None:
    """Like `configure`, for a process that is not a node."""
    handler = stderr_handler()
    handler.setFormatter(LineFormatter(speaker, colour=colour))
    root = logging.getLogger()
    for old in root.handlers[:]:
        root.removeHandler(old)
    root.addHandler(handler)
    # Libraries and asyncio ("Task exception was never retrieved") are logged from warning upwards, whatever our own
    # level. uvicorn's messages about start and stop appear only in debug logs, because the node has its own.
    root.setLevel(logging.WARNING)
    chosen = getattr(logging, level.upper())
    logging.getLogger("simpul").setLevel(chosen)
    server = logging.getLogger("uvicorn.error")
    server.setLevel(logging.DEBUG if chosen == logging.DEBUG else logging.WARNING)
    server.propagate = True
    logging.getLogger("uvicorn.access").disabled = True
    logging.captureWarnings(True)


def wants_colour(choice: str, stream: TextIO, env: Mapping[str, str]) -> bool:
    """Whether to use colours. `auto` follows no-color.org: a non-empty NO_COLOR takes precedence over the terminal."""
    if choice != "auto":
        return choice == "always"
    return stream.isatty() and not env.get("NO_COLOR") and env.get("TERM") != "dumb"


def _speaker_colour(speaker: str) -> str:
    """The colour of a process name. It is the same in every process, and n1, n2, n3 differ because of their last
    character.
    """
    return _SPEAKER_COLOURS[ord(speaker[-1]) % len(_SPEAKER_COLOURS)]
