"""Receipts, each of which identifies one delivery: `<generation>.<attempt>.<time>.<message id>`.

The time is that of the delivery, in hundredths of a millisecond since 1970. Two deliveries of one message id therefore
have different receipts, even if the message was acknowledged and published again in between.

The script queue.consume makes the receipt, so that it contains the generation in which the delivery was made. The
message id comes last because it may contain dots. A receipt is neither a secret nor a permission. It only identifies
the delivery. lua/queue/lib/delivery/receipt.lua decides whether a receipt is still valid.
"""

import re
from typing import NamedTuple

from simpul_server.error_registry import FieldInvalid

_FORM = re.compile(r"([1-9]\d{0,6})\.([1-9]\d{0,8}\.[1-9]\d{0,14})\.(.+)", re.DOTALL | re.ASCII)
_LINES = re.compile(r"^([1-9]\d{0,6})\.([1-9]\d{0,8}\.[1-9]\d{0,14})\.(.+)$", re.MULTILINE | re.ASCII)


class ReceiptParts(NamedTuple):
    """Parts of a receipt, in the order in which scripts expect them."""

    id: str
    delivery: str
    generation: str


def parse(field: str, receipt: str) -> ReceiptParts:
    """The parts of a receipt. Raises FieldInvalid, naming the field, if consume cannot have returned such a receipt."""
    parts = _FORM.fullmatch(receipt)
    if not parts:
        raise FieldInvalid(field=field, reason="is not a receipt; send it exactly as consume returned it")
    generation, delivery, message_id = parts.groups()
    return ReceiptParts(message_id, delivery, generation)


def parse_all(field: str, listed: list[str]) -> list[ReceiptParts]:
    """The parts of several receipts. They are parsed together, which is faster, unless one contains a line break.
    Raises FieldInvalid, naming the item."""
    text = "\n".join(listed)
    found = _LINES.findall(text)
    if len(found) == len(listed) == text.count("\n") + 1:
        return [ReceiptParts(message_id, delivery, generation) for generation, delivery, message_id in found]
    return [parse(f"{field}[{position}]", receipt) for position, receipt in enumerate(listed)]
