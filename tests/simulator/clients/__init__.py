"""The workloads of simulated runs: the clients of tests/chaos, and programs that use the client library.

A workload is a group of clients that contend with each other. Each run has ALWAYS_ON and a sample of WORKLOADS.
"""

from tests.chaos.clients import job_clients, lock_clients, queue_clients, step_clients
from tests.chaos.clients.cache_clients import CACHE_CLIENTS
from tests.chaos.clients.coalescing_clients import COALESCING
from tests.chaos.clients.counter_clients import COUNTER_CLIENTS
from tests.chaos.clients.dead_letter_clients import DEAD_LETTER_CLIENTS
from tests.chaos.workload import ClientFunction
from tests.simulator.clients import programs
from tests.simulator.clients.concurrent_locks import CONCURRENT_LOCKS
from tests.simulator.clients.concurrent_puts import CONCURRENT_PUTS
from tests.simulator.clients.key_slots import KEY_SLOTS
from tests.simulator.clients.lease_holders import LEASE_HOLDERS
from tests.simulator.clients.status_probes import STATUS_PROBES

ALWAYS_ON = *STATUS_PROBES, *LEASE_HOLDERS
WORKLOADS: tuple[tuple[ClientFunction, ...], ...] = (
    lock_clients.LIGHT_CONTENTION,
    lock_clients.NEIGHBOURS,
    lock_clients.FORCED_RELEASE,
    (*lock_clients.REENTRANT_AND_SEMAPHORE, *programs.COUNTING),
    programs.LOCKING,
    queue_clients.PLAIN_AND_PRIORITY,
    queue_clients.CROWDS,
    queue_clients.CROWD_BESIDE_WAITERS,
    queue_clients.ORDERING_KEYS,
    queue_clients.SUBSCRIPTIONS_AND_SCHEDULES,
    queue_clients.ATOMIC_GROUPS,
    DEAD_LETTER_CLIENTS,
    programs.WORKING,
    (*CACHE_CLIENTS, *programs.CACHING),
    COUNTER_CLIENTS,
    job_clients.RESULTS_AND_CANCEL,
    job_clients.RATE_LIMITS,
    job_clients.BATCHES,
    step_clients.DURABLE_JOBS,
    COALESCING,
    CONCURRENT_PUTS,
    KEY_SLOTS,
    CONCURRENT_LOCKS,
)
