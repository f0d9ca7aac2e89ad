"""The paths that the transport treats specially.

Made from each `@operation` and tools/generate/path_lists.py by `make generate`; do not edit.
"""

UPKEEP = {
    "/lock/downgrade": "locks",
    "/lock/release": "locks",
    "/lock/renew": "renewals",
    "/queue/ack": "deliveries",
    "/queue/bury": "deliveries",
    "/queue/children": "deliveries",
    "/queue/extend": "renewals",
    "/queue/fail-step": "deliveries",
    "/queue/heartbeat": "deliveries",
    "/queue/nack": "deliveries",
    "/queue/on-failure": "deliveries",
    "/queue/step": "deliveries",
    "/queue/steps": "deliveries",
    "/queue/suspend": "deliveries",
    "/queue/undeliver": "deliveries",
}
"""The requests that keep or end a lease, and their lanes."""

SUCCESS_PATTERNS = {
    "/lock/acquire": rb'"(granted|tokens?)"',
    "/lock/renew": rb'"(renewed|ttl_ms)"',
    "/queue/children": rb'"step"',
    "/queue/consume": rb'"receipt"|"messages"|"message"\s*:\s*null|^\{\s*\}',
    "/queue/fail-step": rb'"state"',
    "/queue/heartbeat": rb'"cancelling"',
    "/queue/on-failure": rb'"released"',
    "/queue/publish": rb'"ids?"',
    "/queue/step": rb'"(state|steps)"',
    "/queue/steps": rb'"steps"',
    "/queue/suspend": rb'"suspended"',
}
"""What a successful response contains. A gateway's maintenance notice may be JSON with status 200."""
SETTLED = rb'"(n?ack(ed)?|buried|downgraded|extended|released|results|state|undelivered|visibility_ms)"'
"""The pattern for upkeep requests that have none of their own."""
PLAIN_OK = rb'^\{\s*\}|"(ok|success)"\s*:\s*true|"status"\s*:\s*"(ok|success)"'
"""What a mock of a node may send where the client reads no field."""

OPERATOR_PREFIX = r"^/(access|cluster|health|scripts|test)\b"
"""The groups of paths that a proxy may close on purpose."""
OPERATOR_PATHS = {
    "/lock/force-release",
    "/queue/configure-keys",
    "/queue/delete",
    "/queue/import",
    "/queue/kick",
    "/queue/pause",
    "/queue/purge",
    "/queue/settings",
}
"""The other paths that a proxy may close on purpose."""
