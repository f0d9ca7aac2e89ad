"""The message that scripts publish when a quarantine ends early."""

from tests.lua.runner import Runner


def beginning(run: Runner) -> bytes:
    """The wake message for all locks of the partition: the prefix of their keys."""
    return b"*" + run.key("fence").removesuffix(b"fence")
