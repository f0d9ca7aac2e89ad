"""Tests of Node programs that fake the timers, before or after they import the client."""

import shutil
from pathlib import Path

import pytest

from tests.harness.support import DEADLINE_S
from tests.regressions.features import since
from tests.typescript.dependencies import installed

pytestmark = pytest.mark.slow

PRELUDE = """
import { createRequire } from "node:module";

const require = createRequire(process.env.PACKAGES);
const name = process.env.TOPIC;
// A real timer keeps the process alive, as a test runner does.
setTimeout(() => {
  console.error("A call hangs");
  process.exit(1);
}, Number(process.env.DEADLINE_MS));
"""
FAKES = {
    # Vitest and Jest use this library too. A fake `nextTick` would stop Node's own sockets.
    "sinon": 'require("@sinonjs/fake-timers").install({ toNotFake: ["nextTick"] });',
    "node:test": 'require("node:test").mock.timers.enable();',
}
IMPORT = 'const { Simpul } = await import("simpul");'
# The first round learns that the node combines calls. 20 calls fill one group, and leave another open.
ROUNDS = """
const sp = new Simpul({ timeoutMs: 60_000 });
let count = 0;
for (let round = 0; round < 3; round++) {
  count += (await Promise.all(Array.from({ length: 20 }, (_, index) => call(sp, `${name}-${index}`)))).length;
}
await sp.close();
console.log(count);
process.exit();
"""
CALLS = {
    "rate limits": "const call = (sp, key) => sp.rateLimit(key, { limit: 5, perMs: 600_000 });",
    "puts": "const call = (sp, key) => sp.cache.put(key, 1, { ttlMs: 600_000 });",
    "reads": "const call = (sp, key) => sp.cache.get(key);",
    "publishes": "const call = (sp, key) => sp.topic(name).publish(key);",
}
ALL_CALLS = """
const call = (sp, key) => Promise.all([
  sp.rateLimit(key, { limit: 5, perMs: 600_000 }),
  sp.cache.put(`put-${key}`, 1, { ttlMs: 600_000 }),
  sp.cache.get(key),
  sp.topic(name).publish(key),
]);
"""
# Like `vi.mock("node:timers/promises", factory)` for a package that Vitest inlines.
MOCK_THAT_THROWS = """
const mocked = require("node:timers/promises");
delete mocked.scheduler;
const get = (_, key) => {
  if (key === "scheduler") throw new Error('No "scheduler" export is defined on the mock');
};
Object.setPrototypeOf(mocked, new Proxy({}, { get }));
"""

needs_bun = pytest.mark.skipif(not shutil.which("bun"), reason="no Bun on this machine: see tests/README.md")
since_0_17 = since("0.17.0", "this call under fake timers that precede the import")


def run_rounds(javascript, *setup: str, runtime: str = "node") -> None:
    packages = installed(Path(__file__).parent) / "package.json"
    source = "\n".join((PRELUDE, *setup, ROUNDS))
    done = javascript.run(source, runtime, PACKAGES=str(packages), DEADLINE_MS=str(DEADLINE_S * 1000))
    assert (done.returncode, done.stdout) == (0, "60\n"), done.stderr


@pytest.mark.parametrize("fakes", FAKES)
@pytest.mark.parametrize(
    "calls", ["rate limits", *(pytest.param(calls, marks=since_0_17) for calls in ("puts", "reads", "publishes"))]
)
def test_concurrent_calls_return_under_fake_timers_from_before_the_import(javascript, calls, fakes):
    run_rounds(javascript, FAKES[fakes], IMPORT, CALLS[calls])


@pytest.mark.parametrize(
    ("runtime", "fakes"), [("node", "sinon"), ("node", "node:test"), pytest.param("bun", "sinon", marks=needs_bun)]
)
def test_concurrent_calls_return_under_fake_timers_from_after_the_import(javascript, runtime, fakes):
    run_rounds(javascript, IMPORT, FAKES[fakes], ALL_CALLS, runtime=runtime)


@pytest.mark.parametrize("scheduler", ["undefined", "{ wait() {} }", "{ yield() {} }"])
def test_concurrent_calls_return_if_timers_promises_is_mocked(javascript, scheduler):
    """As after `jest.mock("node:timers/promises")`, with two factories and without one."""
    run_rounds(javascript, f'require("node:timers/promises").scheduler = {scheduler};', IMPORT, ALL_CALLS)


def test_concurrent_calls_return_if_a_mock_of_timers_promises_throws_for_a_missing_export(javascript):
    run_rounds(javascript, MOCK_THAT_THROWS, IMPORT, ALL_CALLS)


def test_concurrent_calls_return_if_scheduler_yield_is_mocked_after_the_import(javascript):
    mock = 'require("node:timers/promises").scheduler.yield = () => new Promise(() => {});'
    run_rounds(javascript, IMPORT, mock, ALL_CALLS)
