"""The TypeScript client works with the nodes of an earlier release."""

import os
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import NodeProcess, redis_server, running
from tests.typescript.package import install, run

pytestmark = pytest.mark.release


def test_batches_and_evictable_values_work_with_a_node_of_release_0_4_0(tmp_path: Path) -> None:
    (folder := tmp_path / "program").mkdir()
    install(folder)
    (folder / "old-node.js").write_text("""
        import { Simpul } from "simpul";
        const sp = new Simpul();
        const options = { ttlMs: 60_000, evictable: true };
        await sp.cache.put("put", 1, options);
        await new Simpul().cache.getOrPut("filled", options, () => 2);
        const tasks = sp.tasks("reads", { keepMs: 60_000 });
        const jobs = await Promise.all(["put", "filled"].map((key) => tasks.enqueue("get", [key])));
        tasks.worker({ get: (key) => sp.cache.get(key, { strong: true }) }, { concurrency: 2 });
        console.log(...(await Promise.all(jobs.map((job) => job.result()))));
        await sp.close();
    """)
    with redis_server(tmp_path / "redis") as redis:
        node = Release(COMMITS["0.4.0"], tmp_path).install(NodeProcess(tmp_path / "node", redis.url))
        with running([node]):
            printed = run("node", "old-node.js", cwd=folder, env={"PATH": os.environ["PATH"], "SIMPUL_URL": node.url})
    assert printed.split() == ["1", "2"]


def test_durable_jobs_work_with_a_node_of_release_0_5_0_and_new_features_say_what_they_need(tmp_path: Path) -> None:
    (folder := tmp_path / "program").mkdir()
    install(folder)
    (folder / "old-node.js").write_text("""
        import { currentJob, Simpul } from "simpul";
        const sp = new Simpul({ timeoutMs: 60_000 });
        const needed = ({ message }) => /needs release (\\S+)/.exec(message)[1];
        const tasks = sp.tasks("orders", { keepMs: 600_000 });
        tasks.worker({
          async fulfil() {
            const { step, sleep, waitForAny } = currentJob();
            const [count] = await Promise.all([step("pay", () => sp.cache.increment("payments")), sleep("nap", 1)]);
            const together = await Promise.all(["a", "b"].map((name) => step(name, () => name)));
            return [count, ...together, await waitForAny(["approved"]).catch(needed)];
          },
          child: () => currentJob().child("a", tasks.call("fulfil", [])).catch(needed),
          retry: () => currentJob().retrying().step("a", () => Promise.reject(new Error("down"))).catch(needed),
          cleanup: () => currentJob().onFailure("a", tasks.call("fulfil", [])).catch(needed),
        });
        for (const name of ["child", "retry", "cleanup"]) console.log(await (await tasks.enqueue(name, [])).result());
        const job = await tasks.enqueue("fulfil", []);
        console.log(...(await job.result()), await sp.rateLimit("a", { limit: 1, perMs: 1 }).catch(needed));
        await sp.close();
    """)
    with redis_server(tmp_path / "redis") as redis:
        node = Release(COMMITS["0.5.0"], tmp_path).install(NodeProcess(tmp_path / "node", redis.url))
        with running([node]):
            printed = run("node", "old-node.js", cwd=folder, env={"PATH": os.environ["PATH"], "SIMPUL_URL": node.url})
    assert printed.split() == ["0.7.0"] * 3 + ["1", "a", "b", "0.6.0", "0.6.0"]


def test_a_job_that_emits_finishes_with_one_warning_on_a_node_of_release_0_13_0(tmp_path: Path) -> None:
    (folder := tmp_path / "program").mkdir()
    install(folder)
    (folder / "old-node.js").write_text("""
        import { currentJob, Simpul } from "simpul";
        const sp = new Simpul({ timeoutMs: 60_000, log: { warn: console.log } });
        const tasks = sp.tasks("chats", { keepMs: 600_000 });
        tasks.worker({
          async talk() {
            const { emit, step, sleep, retrying } = currentJob();
            await step("outer", () => step("inner", () => emit(1)));
            await sleep("nap", 1);
            await retrying({ attempts: 1 }).step("fails", () => Promise.reject(emit(2))).catch(() => {});
          },
        });
        const job = await tasks.enqueue("talk", []);
        await job.result();
        await job.stream().next().catch(({ message }) => console.log(message));
        const { attempts, journal } = await job.status();
        await sp.close();
        console.log(attempts, journal.steps[0].nested, journal.steps.at(-1).failure.final);
    """)
    with redis_server(tmp_path / "redis") as redis:
        node = Release(COMMITS["0.13.0"], tmp_path).install(NodeProcess(tmp_path / "node", redis.url))
        with running([node]):
            printed = run("node", "old-node.js", cwd=folder, env={"PATH": os.environ["PATH"], "SIMPUL_URL": node.url})
    assert printed.count("streams need release 0.14.0") == 1
    assert "Job.stream() needs release 0.14.0" in printed
    assert printed.endswith("1 true true\n")
