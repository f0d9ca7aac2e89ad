"""The hold of `simpul lock`, from the request to the release."""

from __future__ import annotations

from collections.abc import Callable

from simpul.blocking import Held, Lock, Simpul
from simpul.cli.output import echo
from simpul.cli.under_lock.lock_exits import EXIT_LOST, exit_code_for
from simpul.common.owner import thread_owner
from simpul.error import AlreadyDone, SimpulError
from simpul.lock.once import mark_done
from simpul.lock.options import LockOptions

OWNER_VARIABLE = "SIMPUL_LOCK_OWNER"


def variables_of(held: Held) -> dict[str, str]:
    """The environment variables that describe the hold to the command."""
    return {"SIMPUL_LOCK_TOKEN": str(held.token), OWNER_VARIABLE: held.owner}


def run_while_held(sp: Simpul, options: LockOptions, work: Callable[[Held], int]) -> int:
    """Takes the lock, does the work and releases the lock. Both this and `work` return an exit code."""
    try:
        held = Lock(sp, options)._acquire(thread_owner(), None)
    except AlreadyDone:
        return 0
    except SimpulError as error:
        echo(f"simpul: {error}", err=True)
        return exit_code_for(error)
    code = work(held)
    try:
        if not code:
            sp._run(mark_done(held))
        held.release()
    except SimpulError as error:
        echo(f"simpul: {error}", err=True)
        return code or EXIT_LOST
    return code
