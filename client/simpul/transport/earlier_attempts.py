"""Corrects an error that claims that nothing was changed, if an earlier part of the same call may have taken effect.

A node's refusal describes only one attempt. An earlier attempt whose response was lost may still have been executed.
`earlier-attempts.ts` has the same rules for attempts.
"""

from __future__ import annotations

import re

from simpul.error import NoAnswer, SimpulError
from simpul.transport.call import Call

_READ_PATH = re.compile(r"/cache/(get|mget|wait)|/queue/(dead-groups|export|find|find-batch|left|peek|search|steps)")
_NO_EFFECT = re.compile(r" ?(The request was not sent|Nothing was (changed|granted|published|sent))\.")
_MAY_HAVE_RUN = "An earlier attempt may have been executed."
_UNKNOWN_TO_NODE = frozenset({"field_missing", "field_unknown", "not_found"})
"""The refusals of a node that does not know the request. During an upgrade, another node may have executed it."""
_FINAL_BEFORE_SCRIPT = frozenset(
    {
        "body_too_large",
        "field_invalid",
        "head_too_large",
        "host_unknown",
        "key_expired",
        "key_missing",
        "key_unknown",
        "origin_foreign",
        "scope_missing",
    }
)
"""Refusals that a retry would get again. An earlier attempt may have met another node, or a key that was valid."""


def without_no_effect_claim(text: str) -> str:
    return _NO_EFFECT.sub("", text).strip()


def allow_for_earlier_attempt(call: Call, error: SimpulError) -> None:
    """Corrects the error of a call of which an earlier attempt may have been executed."""
    is_read = not call.body or _READ_PATH.fullmatch(call.path)
    if not is_read:
        _allow_for_earlier_write(error)


def error_of_resent_part(error: SimpulError) -> SimpulError:
    """The error of a part of a batch that was sent under the id of the whole, which may have been executed."""
    if error.code == "request_id_reused":
        return NoAnswer("The response to this message's batch was lost, and its retry was refused.", _MAY_HAVE_RUN)
    if _MAY_HAVE_RUN not in error.detail:
        _allow_for_earlier_write(error)
    return error


def _allow_for_earlier_write(error: SimpulError) -> None:
    if not _leaves_outcome_open(error):
        return
    if error.retry == "later" or error.code in _UNKNOWN_TO_NODE:
        error.retry = "same-id"
    restate_effect(error, _MAY_HAVE_RUN)


def allow_for_published_part(error: SimpulError, published: int, total: int, *, has_ids: bool) -> None:
    """Corrects the error of a call whose earlier requests have already published some of its messages.

    Repeating the call would publish messages without ids twice, so `retry` changes from "later" to "same-id". A
    script's refusal, such as `topic_full`, keeps its `retry`, because programs rely on that value.
    """
    if not published:
        return
    if error.retry == "later" and not has_ids and not _is_script_verdict(error):
        error.retry = "same-id"
    restate_effect(error, f"Earlier requests of this call have published {published} of the {total} messages.")


def restate_effect(error: SimpulError, effect: str = "") -> None:
    """Removes a node's claim that the request had no effect, and appends the sentence `effect` to the detail."""
    detail = f"{without_no_effect_claim(error.detail)} {effect}".strip()
    action = without_no_effect_claim(error.action)
    corrected = {"detail": detail, "action": action, "retry": error.retry}
    fields = {name: corrected.get(name, value) for name, value in error.fields.items()}
    error._reword(detail, action, fields)


def _leaves_outcome_open(error: SimpulError) -> bool:
    """Whether an earlier attempt may have succeeded despite this refusal.

    A script's refusal rules that out, because the script looks up the request id first.
    """
    if error.retry == "later":
        return not _is_script_verdict(error)
    is_limit_of_proxy = error.status == 413 and not error.code
    is_before_script = error.status == 503 or is_limit_of_proxy or error.code in _UNKNOWN_TO_NODE | _FINAL_BEFORE_SCRIPT
    return error.retry == "no" and is_before_script


def _is_script_verdict(error: SimpulError) -> bool:
    return error.status == 409 or error.code == "topic_full"
