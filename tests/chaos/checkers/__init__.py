"""The checkers: pure functions that take a history and return its violations.

An operation without a response may or may not have taken effect. Whatever Redis loses, no lock may have two holders.
A lost message is excused only by a loss of data that can explain it, and after a failover only if the cluster reports
that loss.

No checker flags a history that a correct service can produce. self_tests/test_checkers.py shows what each one flags.
"""

from collections.abc import Callable

from tests.chaos.checkers import jobs, rates, steps
from tests.chaos.checkers.availability import no_request_fails_needlessly
from tests.chaos.checkers.beliefs import beliefs_fit_the_limit, no_entry_is_lost
from tests.chaos.checkers.cache import no_refused_value_is_read, no_stale_read, no_stale_strong_read
from tests.chaos.checkers.coalescing import coalesced_job_begins_after_the_request
from tests.chaos.checkers.counters import each_increment_counts_once, one_writer_replaces_a_version
from tests.chaos.checkers.effects import each_message_has_one_effect
from tests.chaos.checkers.entries import is_a_fenced_reentrant_mutex, is_a_reentrant_mutex
from tests.chaos.checkers.excuses import before_first
from tests.chaos.checkers.generations import generations_are_not_wasted
from tests.chaos.checkers.holds import (
    no_answer_shortens_a_lease,
    no_renewal_after_force_release,
    no_two_holders,
)
from tests.chaos.checkers.loss_reports import no_loss_is_reported_without_a_loss
from tests.chaos.checkers.models import is_a_fenced_mutex, is_an_owner_aware_mutex
from tests.chaos.checkers.payloads import every_payload_is_somewhere, no_payload_is_in_two_places
from tests.chaos.checkers.permits import is_a_semaphore
from tests.chaos.checkers.queue import (
    duplicates_have_a_reason,
    every_attempt_was_observed,
    no_acknowledged_message_is_lost,
    no_early_delivery,
    no_unexpected_delivery,
    only_a_current_receipt_acts,
    refusals_have_a_reason,
)
from tests.chaos.checkers.queue_order import (
    messages_of_a_key_come_in_order,
    no_empty_consume_while_ready,
    no_message_is_overtaken,
)
from tests.chaos.checkers.register import no_guarded_update_is_lost, no_plain_update_is_lost, stale_writers_fail
from tests.chaos.checkers.ticks import every_tick_comes
from tests.chaos.checkers.tokens import tokens_rise
from tests.chaos.history import NEMESIS, Event, History, Violation, select

Checker = Callable[[History], list[Violation]]

LOCKS: tuple[Checker, ...] = (
    no_two_holders,
    no_answer_shortens_a_lease,
    no_renewal_after_force_release,
    tokens_rise,
    no_guarded_update_is_lost,
    stale_writers_fail,
    no_plain_update_is_lost,
    is_an_owner_aware_mutex,
    is_a_fenced_mutex,
    is_a_reentrant_mutex,
    is_a_fenced_reentrant_mutex,
    is_a_semaphore,
    beliefs_fit_the_limit,
    no_entry_is_lost,
    generations_are_not_wasted,
    no_loss_is_reported_without_a_loss,
)
QUEUES: tuple[Checker, ...] = (
    no_acknowledged_message_is_lost,
    no_unexpected_delivery,
    duplicates_have_a_reason,
    every_attempt_was_observed,
    only_a_current_receipt_acts,
    refusals_have_a_reason,
    no_early_delivery,
    messages_of_a_key_come_in_order,
    no_message_is_overtaken,
    no_empty_consume_while_ready,
    each_message_has_one_effect,
    every_tick_comes,
    every_payload_is_somewhere,
    no_payload_is_in_two_places,
)
CACHES: tuple[Checker, ...] = (no_stale_read, no_stale_strong_read, no_refused_value_is_read)
COUNTERS: tuple[Checker, ...] = (each_increment_counts_once, one_writer_replaces_a_version)
JOBS: tuple[Checker, ...] = (
    jobs.an_end_is_found_while_it_is_kept,
    jobs.progress_does_not_go_back,
    jobs.a_waiting_find_returns_when_the_job_ends,
    jobs.no_delivery_after_a_cancel,
    jobs.a_worker_is_notified_of_a_cancel,
    jobs.a_key_has_one_worker,
    jobs.a_batch_is_followed_once,
    jobs.every_job_ends,
    coalesced_job_begins_after_the_request,
    steps.a_stored_step_keeps_its_result,
    steps.a_replaced_delivery_stores_no_step,
    steps.a_stored_signal_ends_the_wait,
    rates.no_window_has_too_many_deliveries,
    rates.no_delivery_before_its_time,
)
CHECKERS = (*LOCKS, *QUEUES, *JOBS, *CACHES, *COUNTERS, no_request_fails_needlessly)


NEEDS_STEADY_CLOCK: dict[str, tuple[Checker, ...]] = {
    "back": (only_a_current_receipt_acts,),
    "forwards": (duplicates_have_a_reason, refusals_have_a_reason, no_early_delivery, jobs.a_key_has_one_worker),
}
"""The checkers that end when Redis's clock is stepped. See docs/failures.md#clocks."""
NEEDS_WHOLE_LEASES: tuple[Checker, ...] = (
    no_two_holders,
    no_answer_shortens_a_lease,
    no_plain_update_is_lost,
    is_an_owner_aware_mutex,
    is_a_fenced_mutex,
    is_a_reentrant_mutex,
    is_a_fenced_reentrant_mutex,
    is_a_semaphore,
    beliefs_fit_the_limit,
    no_entry_is_lost,
)
"""The checkers that also end at a jump if a node was missing when the holds were restored."""


def violations(history: History) -> list[Violation]:
    faults = select(history, NEMESIS)
    found = []
    for checker in CHECKERS:
        if ending := [fault for fault in faults if _ends(fault, checker)]:
            earlier = [event for event in history if event.invoked_ms < ending[0].invoked_ms]
            found += before_first(ending, checker(earlier))
        else:
            found += checker(history)
    return found


def _ends(fault: Event, checker: Checker) -> bool:
    if fault.values.get("ends_leases") and checker in NEEDS_WHOLE_LEASES:
        return True
    return checker in NEEDS_STEADY_CLOCK.get(str(fault.values.get("clock_steps", "")), ())
