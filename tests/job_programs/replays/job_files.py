"""The files in which a job's runs record what outlasts their process. interpreter.mjs writes the same ones."""

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Self

Line = list[Any]


@dataclass(frozen=True)
class JobFiles:
    folder: Path

    @classmethod
    def create(cls, folder: Path) -> Self:
        folder.mkdir()
        for name in ("ledger", "counts"):
            (folder / name).touch()
        return cls(folder)

    def write(self, *line: object) -> None:
        self._append("ledger", json.dumps(line))

    def ledger(self) -> list[Line]:
        return [json.loads(line) for line in self._lines("ledger")]

    def count(self, event: str) -> int:
        """Records an event, and returns how often it has now happened."""
        self._append("counts", event)
        return self._lines("counts").count(event)

    def distinct_lines(self) -> set[str]:
        return {*self._lines("ledger"), *self._lines("counts")}

    def leave_receipt(self, receipt: str) -> None:
        """A worker that is about to be killed leaves it, so that nobody has to wait for the visibility timeout."""
        (self.folder / "receipt").write_text(receipt)

    def take_receipt(self) -> str | None:
        path = self.folder / "receipt"
        receipt = path.read_text() if path.exists() else None
        path.unlink(missing_ok=True)
        return receipt

    def _append(self, name: str, line: str) -> None:
        with (self.folder / name).open("a") as file:
            file.write(line + "\n")

    def _lines(self, name: str) -> list[str]:
        return (self.folder / name).read_text().splitlines()
