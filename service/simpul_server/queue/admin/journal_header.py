"""The header `simpul-journal` of the export format, which repeats a job's cleanups, failed steps and children.

Exports that a client before 0.7.0 wrote have these fields only there, so an import takes them from the header. An
export also overwrites a publisher's header of that name if an import would trust it.
"""

import msgspec
from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from simpul_server.error_registry import FieldInvalid
from simpul_server.queue.steps.journal import ImportedJournal, Journal, Step

_HEADER = "simpul-journal"
_BEGINNING = '{"steps":['
"""Of every value that a node writes. Any other value is a publisher's."""


def with_journal_header(headers: dict[str, str] | None, journal: Journal | UnsetType) -> dict[str, str] | None:
    if journal is UNSET:
        return headers
    steps = [_outline(step) for step in journal.steps if step.failed_attempts or step.children]
    looks_like_ours = (headers or {}).get(_HEADER, "").startswith(_BEGINNING)  # an import would trust it
    if not steps and not journal.cleanups and not looks_like_ours:
        return headers
    return {**(headers or {}), _HEADER: msgspec.json.encode(Journal(steps, [], [], journal.cleanups)).decode()}


def _outline(step: Step) -> Step:
    """The step without its large parts, which the journal itself has."""
    children = replace(step.children, digest="") if step.children else UNSET
    return replace(step, result=UNSET, notes=UNSET, children=children)


def restore_from_header(prefix: str, headers: dict[str, str] | None, journal: ImportedJournal) -> None:
    """Removes the header, and adds what the journal lacks. Raises FieldInvalid."""
    if not headers or not headers.get(_HEADER, "").startswith(_BEGINNING):
        return
    try:
        carried = msgspec.json.decode(headers.pop(_HEADER), type=ImportedJournal)
    except (ValueError, RecursionError) as error:
        raise FieldInvalid(field=f"{prefix}headers.{_HEADER}", reason=f"is damaged: {error}") from None
    if journal.cleanups is UNSET:
        journal.cleanups = carried.cleanups
    by_name = {step.name: step for step in carried.steps}
    for position, step in enumerate(journal.steps):
        if step.name in by_name and not (step.failed_attempts or step.children):
            journal.steps[position] = replace(by_name[step.name], result=step.result, notes=step.notes)
