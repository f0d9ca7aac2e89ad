"""The replicated state machine: it applies commands in order, handles repeated request ids, takes snapshots, and
reports changes. simpul_server/decisions/replicated/rules has the effects of the commands."""

from collections import deque
from collections.abc import Callable, Iterator
from zlib import crc32

import msgspec

from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import Command, Outcome, Place
from simpul_server.decisions.replicated.rules import RULES, first_format
from simpul_server.decisions.replicated.state import State


class UnknownCommand(Exception):
    """The log has an entry that this release cannot apply, so the process must end.

    The entry is never skipped. A later release may know the command, and its nodes would then have another state than
    this one.
    """


_encoder = msgspec.msgpack.Encoder()
_decoder = msgspec.msgpack.Decoder(State)
_fields_decoder = msgspec.msgpack.Decoder(list[msgspec.Raw])
_COMMAND_AT = commands.Request.__struct_fields__.index("command")


def _must_be_known(data: bytes, kind: type[msgspec.Struct]) -> list[msgspec.Raw]:
    """Returns the stored fields of an entry or a state. Raises msgspec.DecodeError if it needs a later release.

    The version is read first and alone, because a decoder ignores the fields that it does not know.
    """
    fields = _fields_decoder.decode(data)
    at = kind.__struct_fields__.index("version")
    version = msgspec.msgpack.decode(fields[at], type=int) if at < len(fields) else 0
    if version > commands.VERSION:
        raise msgspec.DecodeError(f"it has log version {version}, and this release reads up to {commands.VERSION}")
    return fields


def _digests(command: Command) -> Iterator[int]:
    """The digest of a command as each release writes it: earlier ones lack the last fields, which have defaults."""
    values = [command.__struct_config__.tag, *msgspec.structs.astuple(command)]
    yield crc32(_encoder.encode(values))
    for default in reversed(command.__struct_defaults__):
        if values.pop() != default:
            return
        yield crc32(_encoder.encode(values))


class DecisionMachine:
    """The replicated state on one node. `on_change` callbacks run after a command or a snapshot has changed it."""

    def __init__(self) -> None:
        self.state = State()
        self._remembered: deque[str] = deque()
        """The keys of `state.outcomes`, oldest first. In a dict, finding the first key becomes slower with every key
        that was deleted before it."""
        self._on_change: list[Callable[[], None]] = []

    def on_change(self, callback: Callable[[], None]) -> None:
        self._on_change.append(callback)

    def setting(self, name: str) -> int:
        """The decided value of one of CLUSTER_SETTINGS, or its default."""
        return self.state.setting(name)

    # Called by the runner

    def objection(self, data: bytes) -> str:
        """Why this version cannot apply a command; empty if it can."""
        try:
            _must_be_known(data, commands.Request)
            commands.decode(data)
        except msgspec.DecodeError as error:
            return f"it holds a command that this version does not know ({error}): upgrade this node"
        return ""

    def snapshot_objection(self, data: bytes) -> str:
        """Why this version cannot restore a saved state; empty if it can."""
        try:
            _must_be_known(data, State)
            _decoder.decode(data)
        except msgspec.DecodeError as error:
            return f"it holds a state that this version cannot read ({error}): upgrade this node"
        return ""

    def apply(self, index: int, data: bytes) -> Outcome:
        """Apply the entry at `index`. A request id that was seen before changes nothing and gets its first outcome."""
        try:
            stored = _must_be_known(data, commands.Request)
            request = commands.decode(data)
        except msgspec.DecodeError as error:
            raise UnknownCommand(
                f"entry {index} of the log holds no command that this release knows ({error}). Install the latest "
                "release that any node had. If that one ends here too, see 'An entry that no release can read' in "
                "docs/operate/nodes.md"
            ) from error
        known = self.state.outcomes.get(request.request_id)
        if known is not None:
            if known[0] in _digests(request.command):
                return known[1]
            return Outcome("request_id_reused", {"request_id": request.request_id})
        rules = RULES | first_format.RULES if len(stored) == first_format.FIELDS else RULES
        outcome = rules[type(request.command)](self.state, request.command, Place(index, request.at_ms))
        self.state.version = max(self.state.version, request.version)
        # The digest is that of the stored bytes, because today's command may have more fields.
        self._remember(request.request_id, crc32(stored[_COMMAND_AT]), outcome)
        self._changed()
        return outcome

    def save(self) -> bytes:
        """The whole state, in the form that `restore` accepts."""
        return _encoder.encode(self.state)

    def restore(self, data: bytes) -> None:
        """Replace the state by a saved one. Raises msgspec.DecodeError if its version is unknown."""
        _must_be_known(data, State)
        self.state = _decoder.decode(data)
        self._remembered = deque(self.state.outcomes)
        self._changed()

    def _remember(self, request_id: str, digest: int, outcome: Outcome) -> None:
        outcomes = self.state.outcomes
        outcomes[request_id] = (digest, outcome)
        self._remembered.append(request_id)
        most = self.setting("outcomes_kept")
        while len(outcomes) > most:
            del outcomes[self._remembered.popleft()]

    def _changed(self) -> None:
        for callback in self._on_change:
            callback()
