"""The mark of a step that runs inside another one."""

from msgspec import UnsetType

from simpul_server.queue.context import QueueContext
from simpul_server.store.scripts import capabilities
from simpul_server.store.scripts.script_call import Script


def nested_argument(queues: QueueContext, script: Script, nested: bool | UnsetType) -> bytes:
    """Scripts of 0.7.0 store the step without the mark, which only serves a warning of workers."""
    return b"1" if nested and queues.scripts.supports(capabilities.NESTED_STEP_MARK, script) else b""
