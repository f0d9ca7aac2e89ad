"""The interface through which a worker injects mutants and records coverage."""

from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any, Protocol

from tests.mutation.mutant import Location, Mutant


class Injector(Protocol):
    """Injects mutants of one language into this process."""

    build_error: type[Exception]
    """The exception that `injected` raises if the mutant does not build. Such a mutant counts as killed."""
    can_leak_state: bool
    """Whether a mutant can leave state behind that affects later tests."""

    def __init__(self, folder: Path, fixtures: dict[str, Any]) -> None:
        """Take a private folder, and a dictionary that the worker fills with the tests' fixtures by name."""

    def record_coverage(self) -> AbstractContextManager[set[Location]]:
        """Record coverage. After the block, the set contains the statements that ran in it."""

    def injected(self, mutant: Mutant) -> AbstractContextManager[None]:
        """Inject the mutant for the duration of the block."""
