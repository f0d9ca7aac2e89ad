"""Rewrites a node's error messages for this client: with its argument names, and with times in seconds."""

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
    "extension_too_long": "Finish, or requeue the message with nack(). A delivery lasts at most 12 hours.",
    "key_expired": "Get a new key, and set it in SIMPUL_KEY, or pass it as Simpul(key=...).",
    "key_missing": "Set a key in SIMPUL_KEY, or pass it as Simpul(key=...). An operator creates it with "
    "`simpul keys create`.",
    "key_unknown": "Compare what is in SIMPUL_KEY, or in Simpul(key=...), with what `simpul keys create` printed.",
    "message_not_kept": "Set how many seconds to keep it after it finishes: sp.task(..., keep=3600), or `keep` of the "
    "topic.",
    "no_such_hold": "`simpul locks` shows who holds what.",
    "receipt_expired": "Discard the work of this delivery: the message goes to the next consumer. Ask for a longer "
    "`visibility`, or call extend() in time.",
    "schedules_full": "Remove one with unschedule(), or use another topic.",
    "subscription_required": "Name the subscription to consume from, with topic(..., subscription=...) or "
    "--subscription.",
    "subscription_unknown": "Create it with subscribe() of the topic, or check the names.",
    "subscriptions_full": "Remove one with unsubscribe(), or use another topic.",
    "topic_full": "Publish again later, consume faster, or raise its `max_length`.",
    "topic_has_consumers": "Create a subscription for those consumers first, with subscribe(..., force=True), and "
    "name it in them. Then subscribe again.",
    "topic_paused": "Publish again after the topic is resumed with resume().",
}
"""The suggested action by error code, where the node's own suggestion refers to the HTTP API."""
_NUMBER = re.compile(r"\d+")
_IN_BATCH = re.compile(r"^messages\[\d+\]\.")
_OWN_FORM = re.compile(r"^(.+:\d+):[0-9a-f]{6}:")
"""An owner's name in the form of `simpul.common.owner`: host, process, and a part that identifies the thread."""
_SHOWN_MAX = 3


def detail_and_action(fields: dict[str, Any]) -> tuple[str, str]:
    """Detail and action of a problem document."""
    detail, action = fields.get("detail", ""), fields.get("action", "").replace("larger timeout", "larger `wait`")
    if fields.get("code") == "field_invalid":
        detail = _describe_field(fields.get("field", ""), fields.get("reason", ""))
    if fields.get("code") in _ACTIONS:
        action = _ACTIONS[fields["code"]]
    if fields.get("code") == "lock_held" and fields.get("holders"):
        detail = _describe_holders(fields)
        action = "Wait longer with a larger `wait`: waiters are served in order."
    return detail, action


def about_own_hold(fields: dict[str, Any], owner: str, kind: str, caller: str) -> tuple[str, str] | None:
    """The message for an owner that waits for itself; None if others hold the lock. `kind` says what `caller` names: a
    thread or a task, or empty if the program named the owner.
    """
    owners = [holder["owner"] for holder in fields.get("holders", ())]
    if kind == "thread" and _is_in_event_loop() and any(holder.startswith(f"{caller}.") for holder in owners):
        return (
            f"{fields['resource']} is already held by this thread, perhaps for another task.",
            "Use AsyncSimpul in async code: each task is then a separate owner, and waiting blocks no other task.",
        )
    if owner not in owners:
        return None
    if not kind:
        return (
            f"{fields['resource']} is held by an owner of the same name, {owner}, here or in another program.",
            "Omit `owner`, so that each thread or task gets a unique name.",
        )
    return (
        f"{fields['resource']} is already held by this {kind}.",
        "Take it with reentrant=True and in the same mode each time, or do not take it twice.",
    )


def _is_in_event_loop() -> bool:
    # A blocking program need not load asyncio, or may be importing it in another thread.
    running_loop = getattr(sys.modules.get("asyncio"), "_get_running_loop", None)
    return running_loop is not None and running_loop() is not None


def in_client_name(field: str) -> str:
    return _NAMES.get(field, field.removesuffix("_ms"))


def _describe_field(field: str, reason: str) -> str:
    field = _IN_BATCH.sub("", field)
    if field.endswith("_ms"):
        reason = _NUMBER.sub(lambda found: f"{int(found[0]) / 1000:g}", reason).replace("an integer", "seconds")
    return f"{in_client_name(field)}: {reason}."


def _describe_holders(fields: dict[str, Any]) -> str:
    holders = [
        f"{_short(holder['owner'])} for {holder['expires_in_ms'] / 1000:.0f} s more"
        for holder in fields["holders"][:_SHOWN_MAX]
    ]
    others = fields["holder_count"] - len(holders)
    if others > 0:
        holders.append(f"{others} more")
    waiting = f", and {fields['waiters']} wait for it" if fields.get("waiters") else ""
    return f"{fields['resource']} is held by {', '.join(holders)}{waiting}."


def _short(owner: str) -> str:
    match = _OWN_FORM.match(owner)
    return match[1] if match else owner
