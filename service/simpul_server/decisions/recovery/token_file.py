"""Stores the highest known tokens when the node stops, and reads them when it starts again.

Without this file, nodes that were all stopped could not notice that the data of Redis went back in time meanwhile (see
rollback.py). The file is never deleted: its tokens were issued, whatever happens to the node later.
"""

import logging
from pathlib import Path

import msgspec

from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.keys import COUNTER_BITS, PARTITIONS
from simpul_server.runtime.private_files import write_atomically

log = logging.getLogger("simpul.decisions")


class _Stored(msgspec.Struct, frozen=True):
    cluster_id: str
    generation: int
    tokens: tuple[int, ...]
    """In the order of partitions; 0 where none is known."""

    def __post_init__(self) -> None:
        generations = {token >> COUNTER_BITS for token in self.tokens if token}
        if len(self.tokens) != PARTITIONS or generations != {self.generation}:
            raise ValueError(f"it must have {PARTITIONS} tokens of its generation")


class TokenFile:
    def __init__(self, path: Path, machine: DecisionMachine, tokens: HighestTokens) -> None:
        self._path = path
        self._machine = machine
        self._tokens = tokens
        self._pending = _read(path)
        """The contents of the file, until the log has reached their generation."""
        machine.on_change(self._load_if_log_matches)
        self._load_if_log_matches()

    def _load_if_log_matches(self) -> None:
        """Loads the stored tokens once the log names their cluster and generation. The log may have been deleted or
        restored from a backup. Tokens of another cluster or of a later generation would make every grant fail."""
        stored, state = self._pending, self._machine.state
        if stored is not None and (stored.cluster_id, stored.generation) == (state.cluster_id, state.generation):
            self._pending = None
            self._tokens.learn(stored.tokens)

    def write(self) -> None:
        """Store the tokens of the current generation. If this node knows none, an earlier file stays."""
        state = self._machine.state
        tokens = tuple(token if token >> COUNTER_BITS == state.generation else 0 for token in self._tokens.all())
        if not any(tokens):
            return
        try:
            write_atomically(self._path, msgspec.json.encode(_Stored(state.cluster_id, state.generation, tokens)))
        except OSError as error:
            log.warning("%s cannot be written (%s): this node forgets which tokens were issued", self._path, error)


def _read(path: Path) -> _Stored | None:
    try:
        return msgspec.json.decode(path.read_bytes(), type=_Stored)
    except FileNotFoundError:
        return None
    except (OSError, msgspec.DecodeError) as error:
        log.warning("%s cannot be read (%s): this node learns the highest tokens from the others", path, error)
        return None
