"""The deploy check of TypeScript programs, each of which runs as a process of its own."""

import shutil
from pathlib import Path

import pytest

from tests.typescript.package import SOURCES, install_unbundled, run


@pytest.mark.slow
def test_the_suite_for_deploy_checks_passes(tmp_path: Path, tls_env: dict[str, str]) -> None:
    install_unbundled(tmp_path)
    (tmp_path / "node_modules" / "superjson").symlink_to(SOURCES / "node_modules" / "superjson")
    for name in ("helpers.mjs", "deploy-check.mjs"):
        shutil.copy(Path(__file__).with_name(name), tmp_path)
    assert "# fail 0" in run("node", "--test-reporter=tap", "deploy-check.mjs", cwd=tmp_path, env=tls_env)
