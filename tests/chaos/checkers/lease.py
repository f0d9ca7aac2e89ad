"""How long a client may rely on a hold, as the first row of docs/reference/answers.md defines it."""

from tests.chaos.history import Event


def lease_end_ms(event: Event) -> float:
    """Return the end of the lease that a reply promised. A retry counts from the attempt that was answered."""
    return event.invoked_ms + float(event.values.get("waited_ms", 0)) + float(event.values["ttl_ms"])


def token_of(event: Event) -> int:
    """Return the token after a grant, a renewal or a mode change. An upgrade issues a new token."""
    return int(event.values.get("new_token", event.values["token"]))
