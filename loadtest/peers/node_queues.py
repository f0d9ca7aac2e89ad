"""BullMQ, and Simpul's TypeScript client, through node_queues.cjs."""

from loadtest.peers import Works, node_program
from loadtest.stage import Stage

WORKS = ("delivery", "publish", "publish_serially", "publish_batches", "consume", "consume_serially", "consume_batches")


def start(stage: Stage) -> Works:
    """The side of BullMQ."""
    return node_program.start(stage, "node_queues.cjs", "BullMQ", WORKS)


def start_simpul(stage: Stage) -> Works:
    return node_program.start(stage, "node_queues.cjs", "Simpul", WORKS)
