"""Makes a failing program smaller."""

from collections.abc import Callable, Iterator

from tests.job_programs.replays.program import Operation


def shrunk(program: list[Operation], still_fails: Callable[[list[Operation]], bool]) -> list[Operation]:
    while smaller := next(filter(still_fails, _smaller_programs(program)), None):
        program = smaller
    return program


def _smaller_programs(body: list[Operation]) -> Iterator[list[Operation]]:
    """Each lacks one operation. The outer ones come first, because removing them saves the most."""
    for index in range(len(body)):
        yield body[:index] + body[index + 1 :]
    for index, operation in enumerate(body):
        for smaller in _smaller_operations(operation):
            yield [*body[:index], smaller, *body[index + 1 :]]


def _smaller_operations(operation: Operation) -> Iterator[Operation]:
    for part in ("body", "handler"):
        for smaller in _smaller_programs(operation.get(part, [])):
            yield operation | {part: smaller}
    branches = operation.get("branches", [])
    for index, branch in enumerate(branches):
        for smaller in _smaller_programs(branch):
            yield operation | {"branches": [*branches[:index], smaller, *branches[index + 1 :]]}
