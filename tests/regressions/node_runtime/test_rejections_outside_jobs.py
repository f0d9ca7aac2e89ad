"""TypeScript: a step's error that the program's own code rejects with ends the process, so a supervisor restarts it."""

import shutil

import pytest

pytestmark = pytest.mark.slow

PRELUDE = """
import { setImmediate as nextIteration } from "node:timers/promises";
import { currentJob, Simpul } from "simpul";

const log = { warn: console.error, error() {} };
const tasks = new Simpul({ timeoutMs: 60_000, log }).tasks(process.env.TOPIC, { keepMs: 600_000 });
await tasks.topic.configure({ max_deliveries: 1 });
const job = await tasks.enqueue("run", []);
const declined = new Error("declined");
const charge = () => currentJob().step("charge", () => Promise.reject(declined));

function gate() {
  let open;
  return Object.assign(new Promise((resolve) => (open = resolve)), { open });
}

async function exitNormally() {
  for (let i = 0; i < 10; i++) await nextIteration();
  process.exit(0);
}
"""

MAIN_REJECTS = """
const worker = tasks.worker({ run: charge });
async function main() {
  const error = await new Promise((resolve) => worker.on("failed", (_, error) => resolve(error)));
  void exitNormally();
  throw THROWN;
}
void main();
"""

LISTENER_REJECTS = """
const worker = tasks.worker({ run: charge });
void new Promise((_, reject) => worker.on("failed", (_, error) => reject(error)));
worker.on("failed", () => void exitNormally());
"""

TIMER_AWAITS_CACHED_FAILURE = """
let connection;
const connect = () => (connection ??= Promise.reject(declined));
const hasFailed = gate();
tasks.worker({
  async run() {
    await currentJob().step("read", connect).catch(() => "fallback");
    DURING_RUN
  },
});
await Promise.race([hasFailed, job.result()]);
setTimeout(async () => {
  void exitNormally();
  await connect();
});
"""

REJECTIONS = {
    "main": MAIN_REJECTS.replace("THROWN", "error"),
    "cause": MAIN_REJECTS.replace("THROWN", 'new Error("giving up", { cause: error })'),
    "listener": LISTENER_REJECTS,
    "timer after the run": TIMER_AWAITS_CACHED_FAILURE.replace("DURING_RUN", ""),
    "timer during the run": TIMER_AWAITS_CACHED_FAILURE.replace("DURING_RUN", "hasFailed.open(); await gate();"),
}

REJECT_IN_JOB_AFTER_ITS_RUN = """
const hasEnded = gate();
tasks.worker({
  async run() {
    await charge().catch(() => {});
    void hasEnded.then(() => Promise.reject(declined));
  },
});
await job.result();
hasEnded.open();
await exitNormally();
"""

START_STEP_WITHOUT_CONTEXT = """
const running = gate();
const started = running.then((job) => {
  void job.step("charge", () => Promise.reject(declined)).then(() => {});
});
tasks.worker({
  async run() {
    running.open(currentJob());
    await started;
    await currentJob().step("later", () => 1);
  },
});
console.log(await job.result().catch(({ error }) => error));
await exitNormally();
"""

FORGET_STEP = """
tasks.worker({
  run() {
    void charge();
    return currentJob().step("later", () => "done");
  },
});
console.log(await job.result().catch(({ error }) => error));
await exitNormally();
"""

needs_bun = pytest.mark.skipif(not shutil.which("bun"), reason="no Bun on this machine: see tests/README.md")


@pytest.mark.parametrize("program", REJECTIONS)
def test_rejection_with_a_step_error_outside_jobs_ends_the_process(javascript, program):
    done = javascript.run(PRELUDE + REJECTIONS[program])
    assert done.returncode == 1, done.stderr
    assert "declined" in done.stderr
    assert "without awaiting" not in done.stderr


@needs_bun
def test_bun_reports_a_rejection_with_a_step_error_after_the_run(javascript):
    """Bun's default prints the error, and lets the program choose its exit code."""
    log = javascript.run(PRELUDE + REJECTIONS["timer after the run"], runtime="bun").stderr
    assert "error: declined" in log
    assert "without awaiting" not in log


def test_step_error_in_the_context_of_an_ended_job_is_only_logged(javascript):
    """Since 0.13.0."""
    done = javascript.run(PRELUDE + REJECT_IN_JOB_AFTER_ITS_RUN)
    assert done.returncode == 0, done.stderr
    assert "without awaiting" in done.stderr


@pytest.mark.parametrize("runtime", ["node", pytest.param("bun", marks=needs_bun)])
def test_forgotten_step_without_a_context_fails_only_its_attempt(javascript, runtime):
    """Since 0.13.0."""
    done = javascript.run(PRELUDE + START_STEP_WITHOUT_CONTEXT, runtime=runtime)
    assert (done.returncode, done.stdout) == (0, "Error: declined\n"), done.stderr


def test_forgotten_step_fails_nothing_under_a_quoted_lenient_flag(javascript):
    done = javascript.run(PRELUDE + FORGET_STEP, NODE_OPTIONS='--unhandled-rejections="warn"')
    assert (done.returncode, done.stdout) == (0, "done\n"), done.stderr
