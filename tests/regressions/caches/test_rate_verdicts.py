"""Programs that serialize, compare or subclass the verdict of a rate limit."""

import pytest

from tests.client.worker.program.shop import log_at_exit

SERIALIZED = """
import pickle, yaml
from simpul import RateLimit

with Simpul(timeout=60) as sp:
    for verdict in (sp.rate_limit(TOPIC, limit=5, per=600), sp.rate_limits(TOPIC, [RateLimit(5, per=600)])):
        note(TOPIC.encode() in pickle.dumps(verdict))
        note(TOPIC in yaml.dump(verdict))
"""
SUBCLASSES = """
import copy, dataclasses
from simpul import RateVerdict

class Throttled(RateVerdict, Exception):
    pass

class ForUser(RateVerdict):
    __slots__ = ("user",)

@dataclasses.dataclass(frozen=True)
class Billed(RateVerdict):
    receipt: str

verdict = ForUser(True, 1, 0)
verdict.user = "ada"
note(copy.copy(verdict).user)
note(copy.copy(Billed(True, 1, 0, "invoice-7")).receipt)
note(Throttled(False, 0, 3).retry_after)
"""
JAVASCRIPT = """
import assert from "node:assert/strict";
import { Simpul } from "simpul";

const sp = new Simpul({ timeoutMs: 60_000 });
const verdict = await sp.rateLimit(process.env.TOPIC, { limit: 5, perMs: 600_000 });
assert.deepEqual(verdict, structuredClone(verdict));
console.log(JSON.stringify(verdict));
await sp.close();
"""


def test_serialized_verdict_does_not_contain_the_key(shop):
    log_at_exit(shop.python(SERIALIZED, "shop.py"))
    assert shop.ledger() == ["False"] * 4


def test_verdict_subclass_can_be_an_exception_or_have_slots_or_its_own_receipt(shop):
    log_at_exit(shop.python(SUBCLASSES, "shop.py"))
    assert shop.ledger() == ["ada", "invoice-7", "3"]


@pytest.mark.release
def test_typescript_verdict_equals_its_three_fields(run_javascript):
    assert run_javascript(JAVASCRIPT).strip() == '{"allowed":true,"remaining":4,"retryAfterMs":0}'
