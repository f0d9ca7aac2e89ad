"""The package as a program outside the checkout has it: installed from `npm pack`."""

import json
import os
import shutil
import signal
import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from simpul_server import __version__
from tests.harness.support import redis_server, shared_cluster, wait_until
from tests.typescript.package import PATH, SOURCES, compile_strictly, install, install_unbundled, run


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """For the suites that patch modules of the client."""
    made = tmp_path_factory.mktemp("program")
    install_unbundled(made)
    for source in Path(__file__).parent.glob("*.mjs"):
        shutil.copy(source, made)
    return made


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Has the package unchanged, so Node loads the bundle."""
    made = tmp_path_factory.mktemp("project")
    install(made)
    for name in ("bun.mjs", "bundle.mjs", "lazy-load.cjs", "types.ts"):
        shutil.copy(Path(__file__).with_name(name), made)
    return made


@pytest.fixture(scope="module")
def env(folder: Path) -> Iterator[dict[str, str]]:
    with redis_server(folder / "redis") as redis, shared_cluster(folder, redis.url, 1) as (node,):
        yield {"PATH": PATH, "SIMPUL_URL": node.url}


def run_suite(suite: str, folder: Path, env: dict[str, str]) -> None:
    """The program must exit by itself, so nothing of the client keeps it alive."""
    assert "# fail 0" in run("node", "--test-reporter=tap", suite, cwd=folder, env=env)


@pytest.mark.parametrize("suite", ["suite.mjs", "local-cache.mjs", "steps.mjs", "values.mjs", "worker-check.mjs"])
def test_the_suite_in_javascript_passes(suite: str, folder: Path, env: dict[str, str]) -> None:
    run_suite(suite, folder, env)


@pytest.mark.slow
@pytest.mark.parametrize(
    "suite",
    [
        "cache.mjs",
        "combined-puts.mjs",
        "combined-rate-limits.mjs",
        "combined-increments.mjs",
        "queue.mjs",
        "sagas.mjs",
        pytest.param("late-worker.mjs", marks=pytest.mark.release),
        "deploys.mjs",
        "cancel.mjs",
        "collections.mjs",
        "time-limit.mjs",
        "transport.mjs",
        "round-trips.mjs",
        "node-order.mjs",
        "testing.mjs",
        "topic-admin.mjs",
        "undone-settings.mjs",
        "worker-health.mjs",
        "bulk-worker.mjs",
        "burst.mjs",
        "time-budget.mjs",
        "frozen-worker.mjs",
        "task-reports.mjs",
        "taken-ids.mjs",
        "key-limits.mjs",
        "worker-guards.mjs",
        "generated-values.mjs",
    ],
)
def test_the_slow_suite_in_javascript_passes_with_tls(suite: str, folder: Path, tls_env: dict[str, str]) -> None:
    run_suite(suite, folder, tls_env)


@pytest.mark.slow
def test_the_bundle_works_like_the_unbundled_build(project: Path, env: dict[str, str]) -> None:
    run_suite("bundle.mjs", project, env)


@pytest.mark.slow
def test_the_exported_types_describe_the_values(project: Path) -> None:
    compile_strictly(project, "types.ts")


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("bun"), reason="no Bun on this machine: see tests/README.md")
@pytest.mark.parametrize("environment", ["env", "tls_env"])
@pytest.mark.first_cases(1)
def test_a_worker_runs_a_durable_job_under_bun(environment: str, project: Path, request: pytest.FixtureRequest) -> None:
    env = {**request.getfixturevalue(environment), "DO_NOT_TRACK": "1"}
    assert run("bun", "--no-install", "bun.mjs", cwd=project, env=env).split() == ["stopped"]


@pytest.mark.slow
@pytest.mark.parametrize("runtime", ["node", "bun"])
def test_jobs_start_in_a_clean_context_if_a_request_has_loaded_the_package(
    runtime: str, project: Path, env: dict[str, str]
) -> None:
    if not shutil.which(runtime):
        pytest.skip("no Bun on this machine: see tests/README.md")
    assert run(runtime, "lazy-load.cjs", cwd=project, env={**env, "DO_NOT_TRACK": "1"}).split() == ["ada", "nobody"]


@pytest.mark.slow
@pytest.mark.parametrize("extension", ["mjs", "cjs"])
def test_an_esbuild_bundle_works_with_a_second_copy_of_the_package(
    extension: str, project: Path, env: dict[str, str]
) -> None:
    """The bundle has the worker, and its task uses the installed copy."""
    (project / "bundled.js").write_text('export * from "simpul"; export * from "simpul/testing";')
    options = "--bundle", "--platform=node", f"--format={'esm' if extension == 'mjs' else 'cjs'}"
    run(SOURCES / "node_modules/.bin/esbuild", "bundled.js", *options, f"--outfile=app.{extension}", cwd=project)
    (project / "two-copies.js").write_text(f"""
        import {{ currentJob, Reject, SimpulError }} from "simpul";
        import * as bundled from "./app.{extension}";
        const sp = new (bundled.Simpul ?? bundled.default.Simpul)();
        const tasks = sp.tasks("two-copies", {{ keepMs: 60_000 }});
        tasks.worker({{ refuse: () => Promise.reject(new Reject(currentJob().topic)) }});
        const error = await (await tasks.enqueue("refuse", [])).result().catch((error) => error);
        console.log(error.constructor === SimpulError, error instanceof SimpulError, error.fields.reason);
        await sp.close();
    """)
    assert run("node", "two-copies.js", cwd=project, env=env).split() == ["false", "true", "two-copies"]


@pytest.mark.slow
def test_a_throw_away_server_is_removed_by_stop_and_when_its_program_is_killed(project: Path, tmp_path: Path) -> None:
    (project / "throw-away.js").write_text("""
        import assert from "node:assert/strict";
        import { readdirSync } from "node:fs";
        import { Simpul } from "simpul";
        import { startServer } from "simpul/testing";
        await assert.rejects(startServer({ command: "./missing" }), /Cannot run .*pip install/);
        const servers = await Promise.all([startServer(), startServer()]);
        for (const { url } of servers) assert.equal(await new Simpul(url).cache.increment("a"), 1);
        await servers[0].stop();
        console.log(readdirSync(process.env.TMPDIR).length, new URL(servers[1].url).port);
        process.kill(process.pid, "SIGKILL");
    """)
    env = {**os.environ, "PATH": PATH, "TMPDIR": str(tmp_path)}
    ran = subprocess.run(["node", "throw-away.js"], cwd=project, env=env, capture_output=True, text=True, check=False)
    assert ran.returncode == -signal.SIGKILL, ran.stderr
    folders, port = map(int, ran.stdout.split())
    assert folders == 1
    wait_until(lambda: not any(tmp_path.iterdir()), "the data to be removed")
    with socket.socket() as probe:
        assert probe.connect_ex(("127.0.0.1", port)) != 0


def test_it_has_the_version_of_the_release_and_installs_offline_without_dependencies(project: Path) -> None:
    installed = json.loads((project / "package-lock.json").read_text())["packages"]
    assert list(installed) == ["", "node_modules/simpul"]
    assert installed["node_modules/simpul"]["version"] == __version__
    assert (project / "node_modules/simpul/dist/vendor/http-parser-js/LICENSE.md").exists()


def test_the_lock_files_name_no_registry() -> None:
    for lock_file in (SOURCES / "package-lock.json", *Path(__file__).parents[1].rglob("package-lock.json")):
        assert '"resolved"' not in lock_file.read_text()
