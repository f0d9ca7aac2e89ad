"""Whether this process only checks a deploy. It then starts no workers and declares nothing.

The mode is an environment variable, so that it also reaches processes which the program starts while it is imported.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager

VARIABLE = "SIMPUL_WORKER_CHECK"


class WorkersInDeployCheck(BaseException):
    """The program has tried to start its workers. This is no `Exception`, so that it does not retry that."""


def is_deploy_check() -> bool:
    """Any other value than "0" or "false" counts, because a check that is taken for a worker would run real jobs."""
    return os.environ.get(VARIABLE, "").lower() not in ("", "0", "false")


@contextmanager
def checking_deploy() -> Iterator[None]:
    previous = os.environ.get(VARIABLE)
    os.environ[VARIABLE] = "1"
    try:
        yield
    finally:
        if previous is None:
            del os.environ[VARIABLE]
        else:
            os.environ[VARIABLE] = previous


def refuse_workers_in_deploy_check() -> None:
    if is_deploy_check():
        raise WorkersInDeployCheck(
            f"The program starts its workers, but a deploy check ({VARIABLE}=1) must take no job. Put that call under "
            '`if __name__ == "__main__":`, and check the module with `simpul worker MODULE --check`.'
        )
