"""The files of a local Redis: which server can read them, and whether they are damaged."""

import re
import subprocess
from pathlib import Path

from simpul.common.output.shell_command import quoted

_PARTS = "appendonlydir"
"""Since Redis 7, the AOF has several parts in this folder. Redis 6.2 does not look there, and would start empty."""
_WRITER = re.compile(rb"\xfa.(valkey|redis)-ver.(\d+\.\d+)", re.DOTALL)
"""The field at the beginning of an RDB file that names the server which wrote it."""
_SINGLE_FILE = "appendonly.aof"
_NEWER_FORMAT = re.compile("Can't handle RDB format version|Wrong signature trying to load")
_BAD_FORMAT = re.compile(r"Bad file format reading the append only file(?: \S*?(appendonly\.aof[\w.]*))?")
_DAMAGED = re.compile("Bad file format|error in RDB reading|AOF MANIFEST FILE ERROR|Unable to obtain the AOF file")


def remove_leftovers(folder: Path) -> None:
    """Removes the files of rewrites and snapshots that a kill has interrupted. No server may run. Raises OSError."""
    for pattern in ("temp-rewriteaof-*.aof", "temp-[0-9]*.rdb"):
        for path in folder.glob(pattern):
            path.unlink()


def would_ignore(program: Path, folder: Path) -> bool:
    """Whether this server would not find the data in the folder. Raises OSError."""
    if not (folder / _PARTS).is_dir():
        return False
    output = subprocess.run([program, "--version"], capture_output=True, text=True, check=False).stdout
    return re.search(r" v=[1-6]\.", output) is not None


def was_unreadable(folder: Path, last_lines: str) -> bool:
    """Whether a server ended because it does not know the format of the files."""
    if _NEWER_FORMAT.search(last_lines):
        return True
    # Redis reports the snapshot format of Valkey 9 in the same words as damage.
    if (rejected := _rejected_file(folder, last_lines)) is None:
        return False
    with rejected.open("rb") as file:
        return file.read(6) == b"VALKEY"


def damage_report(program: Path, folder: Path, last_lines: str) -> str:
    """What is damaged and what to do, for a server that knows the format. Empty if it ended for another reason."""
    rejected = _rejected_file(folder, last_lines)
    if rejected is not None and rejected == _last_part(folder):
        checker = program.with_name(program.name.replace("-server", "-check-aof"))
        # The checker of Valkey 9 rejects its own snapshot if it is given the manifest.
        executable = str(checker) if checker.exists() else checker.name
        command = f"{quoted(executable)} --fix {quoted(str(rejected))}"
        return (
            f"{rejected} is damaged, as can happen in a power failure. Keep a copy, run this command, and start again. "
            f"It discards the writes from the damage on, and first shows how many bytes that is:\n    {command}"
        )
    if _DAMAGED.search(last_lines):
        return (
            f"the files in {folder} are damaged or incomplete, and are left as they are. Restore that folder from a "
            f"copy, or move it away to start with an empty Redis. The log of Redis ends with: {last_lines}"
        )
    return ""


def _rejected_file(folder: Path, last_lines: str) -> Path | None:
    if (found := _BAD_FORMAT.search(last_lines)) is None:
        return None
    return folder / _PARTS / found[1] if found[1] else folder / _SINGLE_FILE


def _last_part(folder: Path) -> Path:
    """The only file that can be truncated without leaving a gap in the history."""
    manifest = folder / _PARTS / f"{_SINGLE_FILE}.manifest"
    if not manifest.exists():
        return folder / _SINGLE_FILE
    names: list[str] = re.findall(r"^file (\S+)", manifest.read_text(encoding="ascii", errors="replace"), re.MULTILINE)
    return folder / _PARTS / names[-1]


def aof_files(folder: Path) -> list[Path]:
    return list(folder.rglob(f"{_SINGLE_FILE}*"))


def aof_bytes(folder: Path) -> int:
    return sum(part.stat().st_size for part in aof_files(folder) if part.suffix != ".manifest")


def reader_of(folder: Path) -> str:
    """The servers that can read the files, in words."""
    for base in (folder / _PARTS).glob("*.base.rdb"):
        with base.open("rb") as file:
            if found := _WRITER.search(file.read(64)):
                return f"{found[1].decode().capitalize()} {found[2].decode()} or later"
    return "the server that wrote them"
