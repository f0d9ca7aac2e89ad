"""The rules for the order of effects in a family."""

import itertools
import re
from collections.abc import Iterator
from functools import cached_property

from tests.job_programs.families.ledger import Life, lives_of
from tests.job_programs.history import Event, History, job_id_of
from tests.job_programs.model import Violation
from tests.job_programs.runs import Rules
from tests.job_programs.scenario import Scenario

_UNFIT_CODE = re.compile("^(?!JobFailed).*(unknown task|added_by_deploy)")
"""The error of a parent may quote that of its child."""
_PLANNED_ERROR = re.compile("fails as planned|JobFailed|for more than|[Cc]ancel")


def check(scenario: Scenario, history: History) -> list[Violation]:
    family = _FamilyRules(scenario, history)
    rules = (
        family.cleanups_have_the_last_word,
        family.parents_continue_after_all_that_a_child_started,
        family.cleanups_do_not_undo_a_restarted_job,
        family.cleanups_run_in_reverse_order,
        family.cleanups_keep_the_ordering_key,
        family.cleanups_run_exactly_if_their_job_failed,
        family.deploys_fail_no_saga,
        family.jobs_fail_for_a_reason,
        family.replays_ask_for_all_stored_steps,
        family.trial_ends,
    )
    return [Violation(rule.__name__, text) for rule in rules for text in rule()]


class _FamilyRules(Rules):
    @cached_property
    def _lives(self) -> list[Life]:
        return lives_of(self._runs)

    def _commands(self, job_id: str, *names: str) -> list[Event]:
        return [event for event in self._history.find("command", id=job_id, is_applied=True) if event.name in names]

    def _is_redriven(self, life: Life, effect: Event) -> bool:
        return any(command.index < effect.index for command in self._commands(life.id, "redrive", "restart"))

    def _before_redrive(self, life: Life) -> list[Event]:
        return [effect for effect in life.effects if not self._is_redriven(life, effect)]

    def _awaited_effects(self, path: tuple[Life, ...]) -> list[Event]:
        """Those effects of the path's last life for which the parent of its first one waits."""
        *ancestors, life = path
        effects = life.effects
        if life.is_cleanup:
            job = ancestors[-1]
            has_own_key = any("options" in self._operations[held.name]["jobs"][0] for held in job.find("registered"))
            effects = [] if has_own_key else self._before_redrive(life)  # a dead cleanup has ended
        # A purge removes the link between a job's parent and its children.
        purges = [purge for ancestor in ancestors for purge in self._commands(ancestor.id, "purge")]
        return [effect for effect in effects if not any(purge.index < effect.index for purge in purges)]

    def _late(self, effects: list[Event], boundaries: list[Event]) -> Iterator[str]:
        """Describes the first effect that follows any of the boundaries."""
        label = self._history.label
        for boundary in sorted(boundaries, key=lambda event: event.index)[:1]:
            for effect in [effect for effect in effects if effect.index > boundary.index][:1]:
                verb = "began" if effect.kind == "step" else "ended"
                yield f"{effect.name} of {label(effect)} {verb} after {boundary.name} of {label(boundary)}"

    def cleanups_have_the_last_word(self) -> Iterator[str]:
        """Neither work that was still running nor a redrive has an effect after the first cleanup."""
        for job in self._lives:
            undoing = [effect for cleanup in job.cleanups for effect in cleanup.find("step")]
            yield from self._late(job.effects, undoing)
            for child in job.children:
                for path in child.paths():
                    yield from self._late(self._awaited_effects(path), undoing)

    def parents_continue_after_all_that_a_child_started(self) -> Iterator[str]:
        calls = {job["name"]: name for name, call in self._operations.items() for job in call.get("jobs", ())}
        for child in self._lives:
            if child.owner and child.is_in_saga and not child.is_cleanup:
                outcomes = child.owner.find("outcome", "failure", name=calls[child.name])
                for path in child.paths():
                    effects = self._awaited_effects(path)
                    effects = [effect for effect in effects if not any(self._is_redriven(job, effect) for job in path)]
                    yield from self._late(effects, outcomes)

    def cleanups_do_not_undo_a_restarted_job(self) -> Iterator[str]:
        for earlier, later in itertools.combinations(self._lives, 2):
            if earlier.id == later.id:
                for cleanup in earlier.cleanups:
                    yield from self._late(cleanup.effects, later.effects)

    def cleanups_run_in_reverse_order(self) -> Iterator[str]:
        for job in self._lives:
            ids = [registered.id for registered in job.find("registered")]
            cleanups = sorted(job.cleanups, key=lambda cleanup: ids.index(cleanup.id))
            for earlier, later in itertools.combinations(cleanups, 2):
                yield from self._late(self._before_redrive(later), earlier.effects)

    def cleanups_keep_the_ordering_key(self) -> Iterator[str]:
        jobs = [life for life in self._lives if life.key and not life.is_cleanup]
        for job, other in itertools.permutations(jobs, 2):
            for cleanup in job.cleanups if job.key == other.key else ():
                held_from = job.find("registered")[0].index
                # Outside a saga, the thread of an earlier run may outlast its time limit.
                later_runs = {run.receipt for run in other.find("run") if run.index > held_from}
                following = [effect for effect in other.effects if effect.receipt in later_runs]
                yield from self._late(self._before_redrive(cleanup), following)

    def cleanups_run_exactly_if_their_job_failed(self) -> Iterator[str]:
        """A purge releases none."""
        delivered = {job_id_of(receipt) for event in self._history.find("delivered") for receipt in event.receipts}
        for job in self._lives:
            is_done = bool(job.find("settled", how="ack"))
            is_purged = self._commands(job.id, "purge") and not job.find("settled", how="bury")
            must_undo = self._history.find("drained") and not is_done and not is_purged
            for cleanup in job.find("registered"):
                if is_done and cleanup.id in delivered:
                    yield f"{cleanup.name} has run, although {job.name} is done"
                elif must_undo and cleanup.id not in delivered and not self._commands(cleanup.id, "cancel", "purge"):
                    yield f"{cleanup.name} has not run, although {job.name} has failed"

    def _failures(self) -> list[Event]:
        return [settled for settled in self._history.find("settled") if settled.how in ("nack", "bury")]

    def deploys_fail_no_saga(self) -> Iterator[str]:
        """A job is protected from its first cleanup on, and a child in a saga from its first step, until a restart."""
        for failure, job in itertools.product(self._failures(), self._lives):
            if job.id == job_id_of(failure.receipt) and _UNFIT_CODE.search(failure.error or ""):
                for since in job.find("life" if job.owner and job.owner.is_in_saga else "registered")[:1]:
                    protected = range(since.index, failure.index)
                    if protected and not any(event.index in protected for event in self._commands(job.id, "restart")):
                        yield f"{job.name} has failed with {failure.error}"

    def jobs_fail_for_a_reason(self) -> Iterator[str]:
        """Otherwise an error of the client or the node would only be one more cause of cleanups."""
        for failure in self._failures():
            if failure.error and not (_PLANNED_ERROR.search(failure.error) or _UNFIT_CODE.search(failure.error)):
                yield f"{self._history.label(failure)} has failed with {failure.error}"
