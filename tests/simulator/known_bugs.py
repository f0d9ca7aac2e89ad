"""`python -m tests.simulator.known_bugs`: put bugs in, most of which Simpul once had, and count the runs to find each.

A bug that no run finds reveals a gap in the simulator: a client, a fault or a checker is missing.
"""

import argparse
import os
import sys
import time
from collections.abc import Callable, Sequence
from contextlib import closing, suppress
from functools import partial
from types import SimpleNamespace
from typing import Any, NamedTuple

from simpul.aio import combined_calls
from simpul.cache import local_cache
from simpul.transport.combined_exchange import CombinedExchange, NothingStored

from simpul_server.decisions.generations import execute, restoration
from simpul_server.decisions.generations.core import raise_limit, verdict
from simpul_server.decisions.recovery import announcement, highest_tokens, leases
from simpul_server.decisions.replicated.rules import forced_releases
from simpul_server.error_registry import OutcomeUnknown, StoreRefused
from simpul_server.lock.holds import acquire_calls, acquisition, hold
from simpul_server.queue import request_batcher
from simpul_server.queue.dead_letters import dead_letter_moves
from simpul_server.queue.delivery import consume
from simpul_server.runtime.clock import steady_s
from simpul_server.store.durability import barrier
from simpul_server.store.lua_build import bundle
from simpul_server.store.scripts import recovery, withdrawals
from tests.simulator.forks import in_fork
from tests.simulator.patches import Edit, before, constants, function, never, replace, replace_in_lua, text
from tests.simulator.plan import Spec
from tests.simulator.sweep import in_seed_order, run_specs

SEEDS_MAX = 1_000


class KnownBug(NamedTuple):
    name: str
    inject: Callable[[], None]
    """Patches the bug into the current process permanently."""


class Detection(NamedTuple):
    runs: int
    seed: int
    says: str


KNOWN_BUGS: list[KnownBug] = []


def _known_bug(name: str) -> Callable[[Callable[[], None]], Callable[[], None]]:
    def add(inject: Callable[[], None]) -> Callable[[], None]:
        KNOWN_BUGS.append(KnownBug(name, inject))
        return inject

    return add


# -- locks


@_known_bug("a repeated acquire reports the whole lease")
def _whole_lease() -> None:
    async def run(self: Any) -> list[hold.Hold]:
        return [one._replace(ttl_ms=self._calls.request.ttl_ms) for one in await real(self)]

    real = replace(acquisition.Acquisition, "run", run)


@_known_bug("waited_ms ends with the answer, after the lease began")
def _long_wait() -> None:
    def waited_ms(self: Any) -> int:
        return 0 if self._waiting_since is None else hold.client_ms(steady_s() - self._waiting_since)

    replace(acquisition.Acquisition, "waited_ms", property(waited_ms))


@_known_bug("a restarted node forgets the leases that it granted")
def _forgets() -> None:
    replace(leases.Leases, "forget", lambda *_: None)


@_known_bug("a lease counts though a generation began meanwhile")
def _any_generation() -> None:
    def record(context: Any, owner: bytes, answer: hold.LeaseResult, asked_ms: int = 0) -> bool:
        return bool(real(context, owner, answer._replace(generation=context.scripts.generation), asked_ms))

    real = replace(hold, "record_leases", record)


@_known_bug("a lease counts though the delegation does not cover it any more")
def _any_delegation() -> None:
    def record(context: Any, *args: Any) -> bool:
        trusting = SimpleNamespace(covers=lambda _: True)
        parts = {"scripts": context.scripts, "tokens": context.tokens, "leases": context.leases}
        return bool(real(SimpleNamespace(**parts, delegation=trusting), *args))

    real = replace(hold, "record_leases", record)


@_known_bug("a late renewal shortens a lease")
def _shortens() -> None:
    replace_in_lua({"lock/renew": never("left_ms", "expires_in_ms")})


@_known_bug("few forced releases are remembered")
def _few_forced() -> None:
    replace(forced_releases, "FORCED_TOKENS_KEPT", 1)
    replace(forced_releases, "may_have_ended", forced_releases.has_ended)


@_known_bug("no margin for clocks that drift")
def _no_margin() -> None:
    replace_in_lua({"lock/lib/lease": constants("Lease.slow, Lease.fast", "100, 100")})


@_known_bug("a client serves its copies for too long")
def _long_copies() -> None:
    replace(local_cache, "_DRIFT_FACTOR", 1.2)


@_known_bug("a client accepts a node's copy from before its own write")
def _any_age() -> None:
    replace(local_cache.LocalCache, "max_age_ms", lambda *_: local_cache.AGE_MS_MAX)


@_known_bug("nobody notices that data went back in time")
def _no_tokens() -> None:
    replace(highest_tokens.HighestTokens, "highest", lambda *_: 0)


@_known_bug("a shorter announcement is decided after its proposer gave it up")
def _late_announcement() -> None:
    def count(self: Any) -> None:
        self.lease_ms = self.decided.lease_ms

    replace(announcement.LeaseAnnouncement, "_count", count)


@_known_bug("the holds that a node knows are not restored")
def _not_restored() -> None:
    replace(restoration, "latest_holds", lambda _: [])


@_known_bug("a place in a wait queue stays when Redis is away as the wait ends")
def _no_withdrawals() -> None:
    replace(withdrawals, "PENDING_MAX", 0)


@_known_bug("a repeated acquire is granted a hold that an operator ended")
def _forced_again() -> None:
    replace(acquire_calls.AcquireCalls, "_ended_by_force", lambda *_: [])


@_known_bug("a turn is taken without a new token")
def _same_token() -> None:
    replace_in_lua({"lock/lib/plain_turns": text('redis.call("INCR", lock.tokens)', "")})


@_known_bug("a request that expects a release takes the lock without its turn")
def _no_turn() -> None:
    replace_in_lua(
        {"lock/wait": text("not hold and fingerprint == ARGV.fingerprint and turn_ends_at - now_ms > 0", "true")}
    )


# -- queues


@_known_bug("dead letters with equal names replace each other")
def _equal_names() -> None:
    def store(self: Any, source: Any, claim: Any, to: Any, moves: list[Any]) -> Any:
        return real(self, source, claim, to, [move._replace(name=move.name or move.letter.id) for move in moves])

    real = replace(dead_letter_moves.DeadLetterMoves, "_store", store)
    replace_in_lua({"queue/dead_letters/move_in": function("is_taken", "return false")})


@_known_bug("a redrive into a topic that remembers names drops letters")
def _remembered_names() -> None:
    # In ARGV, a dead letter's name follows its id.
    come = "for at = FIRST.id, #ARGV, 3 do if ARGV[at] == id then id = ARGV[at + 1] break end end"
    replace_in_lua({"queue/dead_letters/move_in": before("was_moved_in", come)})


@_known_bug("an error after a write says that nothing was changed")
def _error_is_refusal() -> None:
    def typed_error(text: str, address: str) -> Exception:
        error = real(text, address)
        return StoreRefused(reason=text) if isinstance(error, OutcomeUnknown) else error

    real = replace(recovery, "typed_error", typed_error)
    # The bug also needs scripts that fail when they are not allowed to publish.
    names = (
        "lock/lib/wait_queue",
        "lock/lib/turns",
        "lock/lib/events",
        "queue/lib/storage/due",
        "queue/lib/delivery/waiting_consumers",
        "cache/lib/entry",
    )
    replace_in_lua(dict.fromkeys(names, lambda source: source.replace("pcall(", "call(")))


@_known_bug("receipts of before a restart of Redis are refused")
def _old_receipts() -> None:
    refuse = "if delivery ~= '' and generation ~= current_generation then return RECEIPT_SUPERSEDED end"
    replace_in_lua({"queue/lib/delivery/receipt": before("check", refuse)})


@_known_bug("a consumer that goes away hides its messages")
def _hidden() -> None:
    async def undeliver(*_: Any) -> None: ...

    replace(consume, "_undeliver", undeliver)


@_known_bug("requests that share a call get the answer of the first")
def _first_answer() -> None:
    async def served(self: Any, call: Any) -> list[Any]:
        items = await real(self, call)
        return items[:1] * len(items)

    real = replace(request_batcher.RequestBatcher, "_served", served)


@_known_bug("requests that share a call go alone if its outcome is unknown")
def _sent_twice() -> None:
    async def served(self: Any, call: Any) -> Any:
        call.keys, call.fingerprints = [], []
        with suppress(OutcomeUnknown):
            return await real(self, call)
        return []

    real = replace(request_batcher.RequestBatcher, "_served", served)


# -- jobs


def _in_lua(name: str, **edits: Edit) -> None:
    """Add a bug that edits modules of lua/queue/lib, which are named without their folder."""
    root = bundle.sources_dir()
    paths = {path.stem: f"queue/lib/{path.parent.name}/{path.stem}" for path in root.glob("queue/lib/*/*.lua")}
    KNOWN_BUGS.append(KnownBug(name, lambda: replace_in_lua({paths[module]: edits[module] for module in edits})))


_in_lua("jobs: a result is not stored", job=before("finish", "result = nil"))
_in_lua("jobs: a result goes before its time", job=text("(now_ms + keep_ms) / 1000", "now_ms / 1000"))
_in_lua("jobs: an end is not announced", job=text("end_notice .. queue.ready", '"" .. queue.ready'))
_in_lua("jobs: a cancelled message is requeued", job=function("is_cancelled", "return false"))
_in_lua("jobs: a batch does not wait for its last member", batches=text("batch.pending > 0", "batch.pending > 1"))
_in_lua("jobs: a batch is never followed", batches=text("batch.pending > 0", "batch.pending >= 0"))
_in_lua("jobs: a batch is followed twice", batches=text("Message.make_ready_from_now(queue, id, priority)", r"\0 \0"))
_in_lua(
    "jobs: a dead member has not failed", job=text('how == "done" and 0', '(how == "done" or how == "buried") and 0')
)
_in_lua("jobs: the rate forgets deliveries", rate=text('"rate_log"), count)', '"rate_log"), 1)'))
_in_lua("jobs: the rate of a key permits one more", rate=text("window, limit, 1)", "window, limit + 1, 1)"))
_in_lua("jobs: a time of delivery means now", store=text("< 0 and -delay_ms", "< 0 and 0"))
_in_lua("key_hold: a suspended job keeps its slot", key_slots=text("Message.release_key_slot(queue, key)", ""))
_in_lua("key_hold: a woken job takes no slot", key_slots=text("Record.without_key(delivered)", "delivered"))


@_known_bug("jobs: a cancel is not announced")
def _silent_cancel() -> None:
    replace_in_lua(
        {"queue/lib/delivery/ending": text("Job.notify_cancel(queue, consumer)", 'Job.notify_cancel(queue, "")')}
    )


@_known_bug("jobs: a cancel frees the key of a running message")
def _frees_key() -> None:
    frees = r"\0 Message.release_key_slot(queue, (select(3, Record.attributes_of(ReadBudget.read_record(queue, id)))))"
    replace_in_lua({"queue/lib/delivery/ending": text("Queue.mark_jobs(queue)", frees)})


@_known_bug("jobs: an extension does not report a cancel")
def _silent_extension() -> None:
    replace_in_lua({"queue/delivery/extend": never("may_be_job")})


@_known_bug("jobs: the first progress stays")
def _first_progress() -> None:
    replace_in_lua(
        {
            "queue/delivery/extend": text(
                '"HSET", queue.messages, Record.progress', '"HSETNX", queue.messages, Record.progress'
            )
        }
    )


# -- caches


@_known_bug("a repeated increment is counted again")
def _counts_again() -> None:
    replace_in_lua(
        {
            "cache/increment": text("= Idempotency.find_outcome(", "= false and Idempotency.find_outcome("),
            "cache/increment_combined": text("or Idempotency.find_outcome(", "or false and Idempotency.find_outcome("),
        }
    )


@_known_bug("combined puts go alone if their outcome is unknown")
def _parts_retried() -> None:
    def failed(*_: Any, **__: Any) -> None:
        raise NothingStored(0.0)

    replace(CombinedExchange, "failed", failed)


@_known_bug("combined puts check only the first fence")
def _first_fence() -> None:
    replace_in_lua(
        {
            "cache/lib/combined_writes": lambda source: source.replace(
                "if installed ~= fence", "if number == 1 and installed ~= fence"
            ).replace("if not counter or counter - first_count < 0", "if number == 1 and not counter")
        }
    )


@_known_bug("combined puts get each other's versions")
def _other_versions() -> None:
    async def send_combined(self: Any, group: Any) -> list[Any]:
        return [*reversed(await real(self, group))]

    real = replace(combined_calls.CombinedCalls, "_send_combined", send_combined)


@_known_bug("combined puts are refused although an earlier attempt has stored them")
def _refused_after_attempt() -> None:
    def failed(self: Any, *arguments: Any, **named: Any) -> None:
        real(self, *arguments, **named)
        self._may_have_executed = False

    real = replace(CombinedExchange, "failed", failed)


# -- Redis


@_known_bug("answers do not wait for the replicas")
def _no_barrier() -> None:
    async def passed(_: Any, *, is_renewal: bool = False) -> None: ...

    replace(barrier.Barrier, "passed", passed)


@_known_bug("a Redis that refuses writes costs generations")
def _wasted_generations() -> None:
    async def accept(*_: Any) -> bool:
        return True

    replace(execute.FenceWriter, "try_write", accept)
    replace(execute.FenceWriter, "store_findings", accept)  # its write would show the refusal, too
    replace(verdict, "_is_expected", lambda *_: False)
    replace(raise_limit.RaiseLimit, "left_s", lambda *_: 0.0)


def find(one: KnownBug, specs: Sequence[Spec], jobs: int) -> Detection | None:
    """Return the first run that fails with the bug and passes without it."""
    runs = 0
    while runs < len(specs):
        found = in_fork(partial(search, one.inject, specs[runs:], jobs))
        if found is None:
            break
        runs += found.runs
        (without_bug,) = run_specs([specs[runs - 1]], 1)
        if not without_bug.failure:
            return found._replace(runs=runs)
    return None


def search(inject: Callable[[], object], specs: Sequence[Spec], jobs: int) -> Detection | None:
    """Inject a bug and return the first failing run. The patch is permanent, so call this inside `forks.in_fork`."""
    inject()
    with closing(run_specs(specs, jobs)) as runs:
        for count, result in enumerate(in_seed_order(runs, specs[0].seed), 1):
            if result.failure:
                lines = str((*result.violations, *result.defects)[0]).strip().splitlines()
                return Detection(count, result.spec.seed, lines[0] if result.violations else lines[-1])
    return None


def main(arguments: Sequence[str]) -> int:
    """Return exit status 1 if a bug was not found."""
    parser = argparse.ArgumentParser(prog="python -m tests.simulator.known_bugs", description=__doc__)
    parser.add_argument("--seeds", type=int, default=SEEDS_MAX, help="how many seeds to run at the most")
    parser.add_argument("--first", type=int, default=0, help="the first seed")
    parser.add_argument("--jobs", type=int, default=os.cpu_count() or 1, help="how many at a time")
    parser.add_argument("--only", default="", help="inject only the bugs whose names contain this")
    options = parser.parse_args(arguments)
    specs = [Spec(seed) for seed in range(options.first, options.first + options.seeds)]
    chosen = [one for one in KNOWN_BUGS if options.only in one.name]
    if not chosen:
        parser.error(f"no name contains {options.only!r}. The names: {'; '.join(one.name for one in KNOWN_BUGS)}")
    missed = 0
    for one in chosen:
        began_s = time.monotonic()
        found = find(one, specs, options.jobs)
        missed += not found
        outcome = (
            f"found in run {found.runs}, seed {found.seed}: {found.says}" if found else f"not in {len(specs)} runs"
        )
        print(f"{one.name}: {outcome} ({time.monotonic() - began_s:.0f} s)", flush=True)
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
