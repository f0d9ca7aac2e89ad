"""Projects that inline the TypeScript client, or emit declarations that name its types."""

import json
import re
import shutil
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tests.harness.support import ROOT
from tests.typescript.frameworks.projects import environment, install_frameworks
from tests.typescript.package import built, built_from, compile_strictly, run

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]  # one test may install the frameworks

SERVER = """
import { Simpul } from "simpul";
import * as testing from "simpul/testing";

const sp = new Simpul({ timeoutMs: 60_000 });
await sp.cache.put("inlined", "works", { ttlMs: 600_000 });
console.log(await sp.cache.get("inlined"), Object.keys(testing).length > 0);
await sp.close();
"""

DEV_SERVER = """
import { createServer } from "vite";

const vite = await createServer({ server: { middlewareMode: true, ws: false, watch: null }, logLevel: "error" });
await vite.ssrLoadModule("./server.js");
await vite.close();
"""

DECLARED = """
import { Simpul } from "simpul";

export const withOptions = (options: Parameters<Simpul["tasks"]>[1]) => ({ ...options, options });
"""


@pytest.fixture(scope="module")
def package(release) -> Path:
    return built_from(release.tree) if release else built()


def copy_package(package: Path, destination: Path) -> None:
    shutil.copytree(package / "dist", destination / "dist")
    shutil.copy(package / "package.json", destination)


@pytest.fixture(params=["workspace", "noExternal"])
def vite_project(request, package):
    install_frameworks()
    with TemporaryDirectory(dir=ROOT / "build" / "frameworks") as name:
        folder = Path(name)
        installed = folder / "node_modules" / "simpul"
        parser = Path("node_modules", "http-parser-js")
        shutil.copytree(package / parser, folder / parser)  # a dependency of 0.12.0
        if request.param == "workspace":
            copy_package(package, folder / "packages" / "simpul")
            installed.symlink_to(folder / "packages" / "simpul")
        else:
            copy_package(package, installed)
            (folder / "vite.config.js").write_text('export default { ssr: { noExternal: ["simpul"] } };')
        (folder / "package.json").write_text('{"type": "module"}')
        (folder / "server.js").write_text(SERVER)
        yield folder


@pytest.mark.release
def test_vite_dev_server_inlines_the_client(vite_project, node):
    (vite_project / "dev.js").write_text(DEV_SERVER)
    assert run("node", "dev.js", cwd=vite_project, env=environment(SIMPUL_URL=node.url)) == "works true\n"


@pytest.mark.release
def test_vite_build_inlines_the_client(vite_project, node):
    env = environment(SIMPUL_URL=node.url)
    run("vite", "build", "--ssr", "server.js", cwd=vite_project, env=env)
    assert run("node", "dist/server.js", cwd=vite_project, env=env) == "works true\n"


@pytest.mark.parametrize("entry", ["index.mjs", "testing.mjs"])
def test_build_for_bundlers_imports_only_node_and_declared_dependencies(package, entry):
    """Vite takes each file of an inlined package for an ES module, so none may be CommonJS."""
    imported = re.findall(r'^import .* from "(.*)";$', (package / "dist" / entry).read_text(), re.MULTILINE)
    assert imported
    declared = json.loads((package / "package.json").read_text()).get("dependencies", {})
    assert [name for name in imported if not name.startswith("node:") and name not in declared] == []


def test_declarations_can_name_the_options_of_tasks(package, tmp_path):
    copy_package(package, tmp_path / "node_modules" / "simpul")
    (tmp_path / "queues.mts").write_text(DECLARED)
    compile_strictly(tmp_path, "--declaration", "queues.mts")
