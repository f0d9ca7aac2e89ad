"""`correct_rate_limit` and receipts, in all clients. The tests of the script have the rules of the window."""

import copy
import dataclasses
import enum
import json
from pathlib import Path
from uuid import uuid4

import msgspec
import pytest
from simpul import RateLimit, RateVerdict
from simpul.cache import rate_receipt
from simpul.errors import RequestIdReused

from tests.client.either_client import done
from tests.typescript import package

DAY_S = 86400
QUOTA = {"limit": 1000, "per": DAY_S}
TOKENS = "tö\tkens"
LIMITS = [
    RateLimit(10, per=DAY_S),
    RateLimit(1000, per=DAY_S, cost=400, name=TOKENS),
    RateLimit(2000, per=2 * DAY_S, cost=400, name=TOKENS),
]


def remaining(sp, key):
    return sp.rate_limits(key, [dataclasses.replace(limit, cost=0) for limit in LIMITS]).remaining


@pytest.mark.parametrize(("estimate", "real"), [(400, 100), (400, 400), (1, 0), (0, 300), (400, 5000)])
async def test_repeated_correction_replaces_the_estimate_once(client, name, estimate, real):
    key = name()
    await done(client.rate_limit(key, **QUOTA, cost=500))
    verdicts = [await done(client.rate_limit(key, **QUOTA, cost=estimate, request_id=key)) for _ in range(2)]
    for verdict in verdicts:
        assert await done(client.correct_rate_limit(verdict.receipt, cost=real)) == real - estimate
    with pytest.raises(RequestIdReused, match="already corrected"):
        await done(client.correct_rate_limit(verdict.receipt, cost=real + 1))
    assert (await done(client.rate_limit(key, **QUOTA, cost=0))).remaining == max(500 - real, 0)


@pytest.mark.parametrize(("real", "left"), [(0, 600), (100, 500), (400, 600), (450, 550)])
async def test_retry_with_the_same_request_id_counts_again_only_after_a_refund(client, name, real, left):
    key = name()
    verdict = await done(client.rate_limit(key, **QUOTA, cost=400, request_id=key))
    await done(client.correct_rate_limit(verdict.receipt, cost=real))
    for _ in range(2):
        await done(client.rate_limit(key, **QUOTA, cost=400, request_id=key))
    assert (await done(client.rate_limit(key, **QUOTA, cost=0))).remaining == left


def test_retry_after_the_refund_of_one_limit_counts_towards_all(sp, name):
    key = name()
    sp.correct_rate_limit(sp.rate_limits(key, LIMITS, request_id=key).receipt, cost=0, name=TOKENS)
    sp.rate_limits(key, LIMITS, request_id=key)
    assert remaining(sp, key) == [8, 600, 1600]


def test_correction_changes_each_limit_of_its_name_and_no_other(sp, name):
    key = name()
    assert sp.correct_rate_limit(sp.rate_limits(key, LIMITS).receipt, cost=100, name=TOKENS) == -300
    assert remaining(sp, key) == [9, 900, 1900]
    assert sp.correct_rate_limit(sp.rate_limits(key, LIMITS[1:]).receipt, cost=500) == 100
    assert remaining(sp, key) == [9, 400, 1400]


def test_correction_takes_any_key_and_name_that_the_admission_took(sp, name):
    for key in (uuid4(), Path(name()), name() + '"\n\ud800', name() + "é" * 600):
        verdict = sp.rate_limits(key, [RateLimit(5, per=DAY_S, name=key)])
        assert sp.correct_rate_limit(verdict.receipt, cost=0, name=key) == -1


@pytest.mark.parametrize(
    ("estimate", "real", "change"),
    [(400.0, 100, -300), (400, 100.0, -300), (None, 3, 2), (400, enum.Enum("Cost", {"SMALL": 100}).SMALL, -300)],
)
def test_correction_takes_any_cost_that_the_admission_takes(sp, name, estimate, real, change):
    single = sp.rate_limit(name(), **QUOTA, cost=estimate)
    several = sp.rate_limits(name(), [RateLimit(**QUOTA, cost=estimate)])
    assert [sp.correct_rate_limit(verdict.receipt, cost=real) for verdict in (single, several)] == [change, change]


def aged(receipt):
    """The receipt that the same call would have got 61 minutes earlier."""
    fields = json.loads(receipt)
    return json.dumps(fields | {"admitted_ms": fields["admitted_ms"] - 3_660_000})


@pytest.mark.parametrize(("is_late", "cost", "applied"), [(True, 100, 0), (True, 500, 100), (False, 100, -300)])
async def test_late_correction_counts_a_higher_cost_and_refunds_nothing(client, name, *, is_late, cost, applied):
    receipt = (await done(client.rate_limit(name(), limit=1000, per=DAY_S, cost=400))).receipt
    assert await done(client.correct_rate_limit(aged(receipt) if is_late else receipt, cost=cost)) == applied


def test_mistaken_correction_is_explained_and_changes_nothing(sp, name):
    key = name()
    _, verdict, refused = (sp.rate_limits(key, LIMITS) for _ in range(3))
    for receipt, options, message in (
        (refused.receipt, {"cost": 1}, "was refused"),
        (verdict, {"cost": 1}, "give `verdict.receipt`"),
        ("{}", {"cost": 1}, "no receipt"),
        (verdict.receipt, {"cost": 5}, "pass it as `name`"),
        (verdict.receipt, {"cost": 5, "name": "other"}, "no limit 'other'"),
        (verdict.receipt, {"cost": -5, "name": TOKENS}, "negative"),
        (verdict.receipt, {"cost": 1.5, "name": TOKENS}, "not an integer"),
    ):
        with pytest.raises((TypeError, ValueError), match=message):
            sp.correct_rate_limit(receipt, **options)
    assert remaining(sp, key) == [8, 200, 1200]


def test_receipt_is_hidden_from_readers_of_the_whole_verdict(sp, name):
    for verdict in (sp.rate_limit(name(), **QUOTA), sp.rate_limits(name(), LIMITS)):
        fields = {"allowed": True, "remaining": verdict.remaining, "retry_after": 0}
        assert dataclasses.asdict(verdict) == vars(verdict) == msgspec.to_builtins(verdict) == fields
        assert verdict == type(verdict)(*dataclasses.astuple(verdict))
        assert verdict.receipt
        assert copy.copy(verdict).receipt is None
    assert RateVerdict(True, 1, 0).receipt is None


def test_receipt_is_freed_with_its_verdict():
    verdict = RateVerdict(True, 1, 0)
    rate_receipt.attach_receipt(verdict, b"{}", 1)
    verdict_id = id(verdict)
    assert verdict_id in rate_receipt._admissions
    del verdict
    assert verdict_id not in rate_receipt._admissions


@pytest.mark.slow
def test_typescript_corrects_costs_and_shares_receipts_with_python(sp, name, urls):
    program = """
        import assert from "node:assert/strict";
        const { Simpul } = await import("./dist/index.js");
        const [urls, key, name, perMs, fromPython] = JSON.parse(process.argv[1]);
        const sp = new Simpul({ urls });
        assert.equal(await sp.correctRateLimit(fromPython, { cost: 100, name }), -300);
        const single = await sp.rateLimit(key, { limit: 10, perMs });
        assert.deepEqual(single, { allowed: true, remaining: 8, retryAfterMs: 0 });
        assert.equal(await sp.correctRateLimit(single.receipt, { cost: 3 }), 2);
        const several = await sp.rateLimits(key, [{ limit: 1000, perMs, cost: 500, name }]);
        assert.equal(await sp.correctRateLimit(several, { cost: 450 }), -50);
        const refused = await sp.rateLimit(key, { limit: 1, perMs });
        for (const [receipt, options, message] of [
          [refused.receipt, { cost: 1 }, /was refused/],
          [refused, { cost: 1 }, /was refused/],
          [{ ...single }, { cost: 1 }, /was copied/],
          [single, { cost: 4 }, /already corrected/],
          [{}, { cost: 1 }, /no receipt/],
          ["{}", { cost: 1 }, /no receipt/],
          [single.receipt, { cost: 4 }, /already corrected/],
          [single.receipt, { cost: -1 }, /0 or more/],
          [fromPython, { cost: 5 }, /pass it as `name`/],
          [fromPython, { cost: 5, name: "other" }, /no limit "other"/],
        ]) {
          await assert.rejects(sp.correctRateLimit(receipt, options), message);
        }
        const late = JSON.parse((await sp.rateLimit(`${key} late`, { limit: 10, perMs, cost: 5 })).receipt);
        late.admitted_ms -= 3_660_000;
        assert.equal(await sp.correctRateLimit(JSON.stringify(late), { cost: 1 }), 0);
        for (const name of [null, new Date(0)]) {
          const { receipt } = await sp.rateLimits(`${key} names`, [{ limit: 10, perMs, name }]);
          assert.equal(await sp.correctRateLimit(receipt, { cost: 0, name }), -1);
        }
        const job = { limit: 1, perMs, requestId: `${key} job` };
        await sp.correctRateLimit(await sp.rateLimit(job.requestId, job), { cost: 0 });
        await sp.rateLimit(job.requestId, job);
        assert.equal((await sp.rateLimit(job.requestId, { limit: 1, perMs })).allowed, false, "the retry has counted");
        console.log(single.receipt);
        await sp.close();
    """
    key = name()
    receipt = sp.rate_limits(key, LIMITS).receipt
    arguments = json.dumps([urls, key, TOKENS, DAY_S * 1000, receipt])
    printed = package.run("node", "--input-type=module", "-e", program, arguments, cwd=package.built())
    assert remaining(sp, key) == [6, 450, 1900]
    assert sp.correct_rate_limit(receipt, cost=100, name=TOKENS) == -300
    assert sp.correct_rate_limit(printed.strip(), cost=3) == 2
    assert remaining(sp, key) == [6, 450, 1900]
