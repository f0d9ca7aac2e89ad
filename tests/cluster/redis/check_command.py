"""Runs `simpul check` and reads its report."""

import json

from click.testing import CliRunner
from simpul.cli.main import cli

from simpul_server.settings.risks import ALL_RISKS
from tests.harness.support import DEADLINE_S


def checked(url, *words, **settings):
    env = {"SIMPUL_STORE_TIMEOUT_MS": str(int(DEADLINE_S * 1000)), "SIMPUL_ACCEPT_RISKS": ALL_RISKS, **settings}
    result = CliRunner().invoke(cli, ["check", url, *words], env=env, catch_exceptions=False)
    return result.exit_code, json.loads(result.stdout) if words else " ".join(result.output.split())


def broken_promises(url):
    code, report = checked(url, "--json")
    assert (code, report["works"]) == (0, True), report
    return {name for name, holds in report["promises"].items() if not holds}
