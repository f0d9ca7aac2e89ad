"""Reads the configuration and the replies of a Redis server on this machine, and flushes files."""

import os
import re
import shlex
from pathlib import Path


class LocalRedis:
    def __init__(self, conf: Path) -> None:
        text = conf.read_text(encoding="utf-8", errors="replace")
        lines = re.findall(r"(?m)^[ \t]*([\w-]+)[ \t]+(.*)", text)
        self._lines = [(name.lower(), value) for name, value in lines]

    def values(self, name: str) -> list[str]:
        """The rest of each line with this setting, in the order of the file."""
        return [value for other, value in self._lines if other == name]

    def setting(self, name: str, default: str = "") -> str:
        """The first word of the setting's last line."""
        values = self.values(name)
        words = shlex.split(values[-1]) if values else []
        return words[0] if words else default


def flush(path: Path) -> None:
    """Writes a file, or the entries of a folder, to the disk."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def parse_info(reply: str) -> dict[str, str]:
    """The fields of a reply to INFO."""
    return dict(line.split(":", 1) for line in reply.splitlines() if ":" in line)
