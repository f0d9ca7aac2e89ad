"""Stores the last progress of a job. Every request that ends a delivery follows this, because it voids the receipt."""

from simpul.error import SimpulError
from simpul.queue import settling
from simpul.queue.message import Attempt
from simpul.steps.waits import sleep
from simpul.transport.call import Flow

_POLL_S = 0.005
_POLLS_MAX = 200


def flush_progress(attempt: Attempt, visibility_s: float) -> Flow[SimpulError | None]:
    """Returns the error instead of raising it, because the delivery must end also without its progress."""
    for _ in range(_POLLS_MAX):
        if attempt.progress is None or not attempt.is_extending:
            break
        yield sleep(_POLL_S)  # the extension in flight may carry an earlier value
    if (progress := attempt.unsent_progress) is not None:
        try:
            yield settling.extend(attempt.message, visibility_s, progress).as_optional()
        except SimpulError as error:
            return error
        attempt.sent_progress = progress
    return None
