"""The restart of Redis that `simpul up` knows to have lost nothing. Other nodes never know of one.

It changes only the report: the generation rises and holds are restored, as after any restart.
"""

from collections.abc import Iterable

from simpul_server.decisions.replicated.commands import AcceptedPrimary

_successors: dict[str, str] = {}
"""By the run id of a process that saved everything: the run id of the process that loaded its files."""


def declare(stopped_run_id: str, started_run_id: str) -> None:
    _successors[stopped_run_id] = started_run_id


def is_successor(run_id: str, accepted: Iterable[AcceptedPrimary]) -> bool:
    """Whether this process started with all data of a primary that the cluster had accepted."""
    return any(_successors.get(primary.run_id) == run_id for primary in accepted)
