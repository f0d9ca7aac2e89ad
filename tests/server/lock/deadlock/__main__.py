"""Look for deadlocks from the command line."""

from tests.server.lock.deadlock.cli import run

run()
