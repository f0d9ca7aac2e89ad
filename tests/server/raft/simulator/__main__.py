"""Run the simulator from the command line."""

from tests.server.raft.simulator.cli import run

run()
