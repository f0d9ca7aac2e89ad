"""Recognizes the errors with which Simpul refuses a call or a value, and which must not undo a job.

They say that the job's code must change, and not that its work has failed.
"""

from __future__ import annotations

from simpul.common.exceptions.error_chain import error_chain
from simpul.common.exceptions.misfit_errors import is_marked_as_misfit
from simpul.common.payload.notes import is_value_refusal
from simpul.common.payload.value_changed import ValueChanged
from simpul.errors import ExpiresBeforeDue, SignalMismatch, SubscriptionRequired, TopicHasConsumers
from simpul.queue.failure import Reject, described, stored_failure_in

_REFUSALS_OF_NODES = (ExpiresBeforeDue, SignalMismatch, SubscriptionRequired, TopicHasConsumers)


def refusal_in(error: BaseException | None) -> BaseException | None:
    """The refusal that an error is, or has come from. The stored failure of a step or a child is none."""
    if not isinstance(error, Exception) or stored_failure_in(error) is not None:
        return None
    return next(filter(_is_refusal, error_chain(error)), None)


def _is_refusal(error: BaseException) -> bool:
    return is_marked_as_misfit(error) or isinstance(error, _REFUSALS_OF_NODES) or is_value_refusal(error)


def postpones_any_job(refusal: BaseException) -> bool:
    """The work for a changed value is paid for, and a deploy can read it. So even a job without cleanups waits."""
    return isinstance(refusal, ValueChanged)


def reason_of(error: BaseException) -> str:
    return error.reason if isinstance(error, Reject) else described(error)
