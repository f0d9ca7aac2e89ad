"""The registers that the locks protect. They live in the recording process, so they are trivially linearizable."""

from typing import Any

from tests.chaos.checkers.register import GUARDED, PLAIN
from tests.chaos.recorder import Recorder


class Register:
    """A guarded and a plain version counter. The guarded one refuses a token below the highest that it has seen.

    Like a real fenced store, it knows tokens but not owners. Reads carry the token too. Otherwise a writer with a lower
    token could write between the read and the write of a higher one.
    """

    def __init__(self, name: str, recorder: Recorder) -> None:
        self.name = name
        self._recorder = recorder
        self._versions = {GUARDED: 0, PLAIN: 0}
        self._highest = 0
        self._turn = 0

    def read(self, kind: str, client: str, token: int, owner: str) -> int | None:
        """Return the version, or None if the token is refused."""
        if not self._admits(kind, token):
            self._note(client, "read", kind, token, owner, refused=True)
            return None
        self._note(client, "read", kind, token, owner, version=self._versions[kind])
        return self._versions[kind]

    def write(self, kind: str, client: str, token: int, owner: str, base: int) -> bool:
        """Overwrite the version that was read as `base`. Return whether the write was accepted."""
        if not self._admits(kind, token):
            self._note(client, "write", kind, token, owner, refused=True, base=base)
            return False
        self._versions[kind] += 1
        self._note(client, "write", kind, token, owner, base=base, version=self._versions[kind])
        return True

    def _admits(self, kind: str, token: int) -> bool:
        if kind == PLAIN:
            return True
        if token < self._highest:
            return False
        self._highest = token
        return True

    def _note(
        self, client: str, operation: str, kind: str, token: int, owner: str, *, refused: bool = False, **values: Any
    ) -> None:
        self._turn += 1
        values |= {"register": kind, "turn": self._turn, "token": token, "owner": owner}
        self._recorder.instant(client, operation, self.name, "refused" if refused else "ok", **values)
