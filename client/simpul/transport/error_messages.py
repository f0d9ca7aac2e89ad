"""Rewrites the refusals of a node for users of this client: with its names for arguments, and with times in seconds."""

from __future__ import annotations

import re
import sys
from typing import Any

_NAMES = {
    "resource": "name",
    "resources": "names",
    "timeout": "wait",
    "keep_finished_ms": "keep",
    "deliver_at_ms": "at",
}
"""Fields of the HTTP API that have other names in this client. Names of times end in _ms there; here times are in
seconds."""
_ACTIONS = {
    "extension_too_long": "Finish, or give the message back with nack(). A delivery lasts 12 hours at the most.",
    "key_expired": "Have a new one made, and put it into SIMPUL_KEY, or pass it as Simpul(key=...).",
    "key_missing": "Put one into SIMPUL_KEY, or pass it as Simpul(key=...). Whoever runs the cluster makes it with "
    "`simpul keys create`.",
    "key_unknown": "Compare what is in SIMPUL_KEY, or in Simpul(key=...), with what `simpul keys create` printed.",
    "message_not_kept": "Say for how many seconds to keep it after its end: sp.task(..., keep=3600), or `keep` of the "
    "topic.",
    "no_such_hold": "`simpul locks` shows who holds what.",
    "receipt_expired": "Drop what this delivery has led to: the message goes to the next consumer. Ask for a longer "
    "`visibility`, or call extend() in time.",
    "schedules_full": "End one with unschedule(), or use another topic.",
    "subscription_unknown": "Make it with subscribe() of the topic, or check the names.",
    "subscriptions_full": "Remove one with unsubscribe(), or use another topic.",
    "topic_full": "Publish again later, consume faster, or raise its `max_length`.",
    "topic_paused": "Publish again once somebody has ended the pause with resume().",
}
"""What to do after a refusal, by its code, where the node's advice is about HTTP."""
_NUMBER = re.compile(r"\d+")
_IN_BATCH = re.compile(r"^messages\[\d+\]\.")
_OWN_FORM = re.compile(r"^(.+:\d+):[0-9a-f]{6}:")
"""An owner's name in the form of `simpul.common.owner`: host, process, and a part that tells its threads apart."""
_SHOWN_MAX = 3


def detail_and_action(fields: dict[str, Any]) -> tuple[str, str]:
    """Detail and action of a problem document."""
    detail, action = fields.get("detail", ""), fields.get("action", "").replace("larger timeout", "larger `wait`")
    if fields.get("code") == "field_invalid":
        detail = _about_field(fields.get("field", ""), fields.get("reason", ""))
    if fields.get("code") in _ACTIONS:
        action = _ACTIONS[fields["code"]]
    if fields.get("code") == "lock_held" and fields.get("holders"):
        detail = _about_holders(fields)
        action = "Wait longer with a larger `wait`: those that wait are served in order."
    return detail, action


def about_own_hold(fields: dict[str, Any], owner: str, kind: str, caller: str) -> tuple[str, str] | None:
    """The message for an owner that waits for itself; None if others hold the lock. `kind` says what `caller` names: a
    thread or a task, or empty if the program named the owner.
    """
    owners = [holder["owner"] for holder in fields.get("holders", ())]
    if kind == "thread" and _is_in_event_loop() and any(one.startswith(f"{caller}.") for one in owners):
        return (
            f"{fields['resource']} is held by this very thread, perhaps for another task.",
            "Use AsyncSimpul in async code: there each task is an owner of its own, and one that waits stops no other.",
        )
    if owner not in owners:
        return None
    if not kind:
        return (
            f"{fields['resource']} is held by an owner of the same name, {owner}, here or in another program.",
            "Leave `owner` out, so that each thread or task has a name of its own.",
        )
    return (
        f"{fields['resource']} is held by this very {kind}.",
        "Take it with reentrant=True and in the same mode each time, or do not take it twice.",
    )


def _is_in_event_loop() -> bool:
    asyncio = sys.modules.get("asyncio")  # blocking programs need not load it
    return asyncio is not None and asyncio._get_running_loop() is not None


def in_client_name(field: str) -> str:
    return _NAMES.get(field, field.removesuffix("_ms"))


def _about_field(field: str, reason: str) -> str:
    field = _IN_BATCH.sub("", field)
    if field.endswith("_ms"):
        reason = _NUMBER.sub(lambda found: f"{int(found[0]) / 1000:g}", reason).replace("an integer", "seconds")
    return f"{in_client_name(field)}: {reason}."


def _about_holders(fields: dict[str, Any]) -> str:
    holders = [
        f"{_short(one['owner'])} for {one['expires_in_ms'] / 1000:.0f} s more" for one in fields["holders"][:_SHOWN_MAX]
    ]
    others = fields["holder_count"] - len(holders)
    if others > 0:
        holders.append(f"{others} more")
    waiting = f", and {fields['waiters']} wait for it" if fields.get("waiters") else ""
    return f"{fields['resource']} is held by {', '.join(holders)}{waiting}."


def _short(owner: str) -> str:
    own = _OWN_FORM.match(owner)
    return own[1] if own else owner
