"""Computes what a program does in one run that is never interrupted. It shares no code with the client."""

from dataclasses import dataclass, field
from typing import NamedTuple

from tests.job_programs.replays.job_files import Line
from tests.job_programs.replays.program import SOLD_OUT, Operation

PYTHON_LIBRARIES: dict[str, object] = {
    "boto3": "NoSuchKey",
    "django": ["Ensure this value is greater than or equal to 1."],
    "httpx": [404, True],
    "pydantic": "int_parsing",
    "sqlite": "SQLITE_CONSTRAINT_UNIQUE",
}
"""Each with what its handler reads from the error."""
TYPESCRIPT_LIBRARIES: dict[str, object] = {
    "zod": "invalid_type",
    "gaxios": 404,
    "aws": 404,
    "own class": ["tea", "rice"],
}
_WITH_OWN_INSTANCEOF = ("gaxios", "aws")


class Stop(NamedTuple):
    """A place from which the job may wait for other code, or fail, if it gives this reason."""

    reason: str
    """A regular expression."""
    lines_before: int
    """How many lines of the ledger must have been written by then."""


@dataclass
class Expected:
    ledger: list[Line] = field(default_factory=list)
    end: str = "done"
    """Or "rejected", or "stopped" if the job must not get past the last of `stops`."""
    stops: list[Stop] = field(default_factory=list)
    cleanups: list[str] = field(default_factory=list)
    """The arguments of those that must run."""
    early_signals: list[str] = field(default_factory=list)
    libraries: set[str] = field(default_factory=set)


class _Declined(Exception):
    pass


class _Ended(Exception):
    pass


def expected_of(program: list[Operation]) -> Expected:
    model = _Model()
    try:
        model.sequence(program, _Branch())
    except _Ended as end:
        (model.expected.end,) = end.args
    if model.expected.end != "rejected":
        model.expected.cleanups.clear()
    return model.expected


@dataclass
class _Branch:
    scope: str = ""
    is_in_catch: bool = False
    values: list[object] = field(default_factory=list)


class _Model:
    """Has a method for each operation, as the interpreters do."""

    def __init__(self) -> None:
        self.expected = Expected()
        self._received: set[str] = set()
        self._message_count = 0

    def sequence(self, body: list[Operation], branch: _Branch) -> list[object]:
        for operation in body:
            fields = dict(operation)
            getattr(self, f"_run_{fields.pop('op')}")(branch, **fields)
        return branch.values

    def _write(self, *line: object) -> None:
        self.expected.ledger.append(list(line))

    def _may_stop(self, reason: str) -> None:
        self.expected.stops.append(Stop(reason, len(self.expected.ledger)))

    def _must_stop(self, reason: str) -> _Ended:
        self._may_stop(reason)
        return _Ended("stopped")

    def _run_step(self, branch: _Branch, name: str, failures: int) -> None:
        """Outside of a `catch`, the job's retries call the step until it succeeds."""
        path = branch.scope + name
        for _ in range(failures):
            self._write("failed", path)
            if branch.is_in_catch:
                raise _Declined(path)
        self._write("effect", path)
        branch.values.append(path)

    def _run_limited(self, branch: _Branch, name: str, limiter: str) -> None:
        self._run_step(branch, name, 0)

    def _run_pivot(self, branch: _Branch, name: str) -> None:
        self._write("effect", branch.scope + name)
        self.expected.cleanups.clear()

    def _run_decimal(self, branch: _Branch, name: str) -> None:
        raise self._must_stop("Decimal")

    def _run_report(self, branch: _Branch, name: str) -> None:
        self._write("effect", branch.scope + name, list(branch.values))

    def _run_crash(self, branch: _Branch, name: str) -> None:
        pass

    def _run_sleep(self, branch: _Branch, name: str) -> None:
        pass

    def _run_reject(self, branch: _Branch) -> None:
        raise _Ended("rejected")

    def _run_catch(
        self, branch: _Branch, name: str, body: list[Operation], handler: list[Operation], rethrows: bool
    ) -> None:
        assert not rethrows, "the model does not know that case"
        try:
            self.sequence(body, _Branch(branch.scope, is_in_catch=True, values=branch.values))
        except _Declined as error:
            self._write("effect", f"{branch.scope}{name} reacted", *error.args)
            self.sequence(handler, branch)
        else:
            self._write("effect", f"{branch.scope}{name} passed")

    def _run_rescue(self, branch: _Branch, name: str, library: str, is_nested: bool) -> None:
        self.expected.libraries.add(library)
        branch.values.append((PYTHON_LIBRARIES | TYPESCRIPT_LIBRARIES)[library])
        self._write("effect", f"{branch.scope}{name} handled")
        if library in _WITH_OWN_INSTANCEOF:
            self._may_stop("replayed without its class")

    def _run_helper(self, branch: _Branch, name: str, body: list[Operation]) -> None:
        branch.values.append(self.sequence(body, _Branch(f"{branch.scope}{name}/", branch.is_in_catch)))

    def _run_gather(self, branch: _Branch, branches: list[list[Operation]]) -> None:
        branch.values.append([self.sequence(body, _Branch(branch.scope)) for body in branches])

    def _run_sale(self, branch: _Branch, name: str, shape: str) -> None:
        if shape in ("two steps", "nested steps"):
            self._may_stop("ordering key")
            name = f"{name} write"
        self._write("effect", branch.scope + name, "stock is current")

    def _run_wait(self, branch: _Branch, name: str, signal: str, is_early: bool) -> None:
        """One approval must not pass for two."""
        signal_name = name if signal == "shared" else branch.scope + name
        if signal_name in self._received:
            raise self._must_stop("twice")
        self._received.add(signal_name)
        if is_early and signal != "missing":
            self.expected.early_signals.append(signal_name)
        branch.values.append("timed out" if signal == "missing" else f"data of {signal_name}")

    def _run_children(self, branch: _Branch, name: str, items: list[str], **_: object) -> None:
        path = branch.scope + name
        for item in items:
            self._write("child", path, [item])
        pairs = sorted(f"{item}: failed" if item == SOLD_OUT else f"{item}: price of {item}" for item in items)
        branch.values.append(pairs)
        self._write("effect", f"{path} paired", pairs)

    def _run_cleanup(self, branch: _Branch, name: str, has_path: bool) -> None:
        self.expected.cleanups.append(branch.scope + name if has_path else name)

    def _run_message(self, branch: _Branch, how: str, text: str) -> None:
        if how == "send":
            self._write("signal", text)
            return
        for _ in range(2 if how == "publish many" else 1):
            self._message_count += 1
            self._write("message", text)
            branch.values.append(f"id of message {self._message_count}")
