"""Since 0.14.0, steps treat the models of an SDK in their own way. Applied more widely, that would break these."""

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit

PROGRAM = """
import itertools
from contextlib import suppress
from typing import NamedTuple
from openai.types.chat import ChatCompletionMessage
from pydantic import BaseModel, Field

sp, numbers = Simpul(timeout=60), itertools.count()

class Invoice(BaseModel):
    total: int
    number: int = Field(default_factory=lambda: next(numbers))

class Receipt(NamedTuple):
    id: str

def invoice() -> Invoice:
    return Invoice(total=5)

def unchecked() -> Invoice:
    return Invoice.model_construct(total=None)

def edited() -> ChatCompletionMessage:
    message = ChatCompletionMessage(role="assistant")
    message.content = "edited"
    return message

@sp.task(TOPIC, keep=600)
def order():
    job = current_job()
    stored = job.step("invoice", invoice)
    note(f"defaults {stored.model_dump()}")
    note(f"edit {job.step('edit', edited).content}")
    note(f"tuple {job.step('tuple', lambda: Receipt('r'))}")
    note(f"untyped {job.step('untyped', lambda: edited().model_dump())['refusal']}")
    with suppress(Reject):
        note(f"accepted {job.step('unchecked', unchecked)}")
    job.sleep("nap", 1)

job = order.enqueue()
with sp.running_workers():
    job.result(60)
"""
RUN = ["defaults {'total': 5, 'number': 0}", "edit edited", "tuple ['r']", "untyped None"]


@pytest.mark.release
def test_own_models_and_plain_results_keep_their_form_without_a_warning(shop: Shop) -> None:
    log = log_at_exit(shop.python(PROGRAM, "-W", "ignore:Pydantic serializer warnings", "shop.py"))
    assert (shop.ledger(), log) == (RUN * 2, "")
