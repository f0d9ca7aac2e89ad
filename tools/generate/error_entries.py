"""Reads and checks lua/errors.toml."""

import re
import tomllib
from pathlib import Path
from string import Formatter
from typing import Literal

import msgspec


class ErrorEntry(msgspec.Struct, forbid_unknown_fields=True):
    code: str
    status: int
    title: str
    detail: str
    action: str
    retry: Literal["no", "later", "same-id"]

    @property
    def class_name(self) -> str:
        return "".join(part.capitalize() for part in self.code.split("_"))

    @property
    def detail_fields(self) -> tuple[str, ...]:
        """The names in the detail sentence, in order and without duplicates."""
        return tuple(dict.fromkeys(name for _, name, _, _ in Formatter().parse(self.detail) if name))


def read(path: Path) -> tuple[ErrorEntry, ...]:
    """The entries in the order of the file. Raises ValueError with the name of an entry that breaks a rule."""
    return tuple(_entry(code, table) for code, table in tomllib.loads(path.read_text(encoding="utf-8")).items())


def _entry(code: str, table: dict[str, object]) -> ErrorEntry:
    if not re.fullmatch(r"[a-z][a-z_]*", code):
        raise ValueError(f"{code}: a code is lower-case words joined by _")
    try:
        return msgspec.convert({"code": code, **table}, ErrorEntry)
    except msgspec.ValidationError as error:
        raise ValueError(f"{code}: {error}") from None
