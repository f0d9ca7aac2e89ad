"""The worker runtime of both clients: it fetches messages, runs their functions and settles their deliveries.

Each topic has a `Worker` with four components in `pipeline`: `fetcher`, `dispatcher`, `leases` and `settler`. The
dispatcher's `handler_pool` calls the hooks and the function through `execution`. The components share one `Delivery`
for each message, which goes through these states:

    fetched ───── the pool has room ──────────────────────────────▶ dispatched
    fetched ───── no room, or the worker stops ───────────────────▶ settling
    dispatched ── its run ends, or it is withdrawn unstarted ─────▶ settling
    settling ──── ack, nack or requeue ───────────────────────────▶ ended
    settling ──── at once, if it was suspended or postponed ──────▶ ended

A durable job sends its suspension itself, without the settler, because the node may respond that the job should
continue.
"""
