"""Adds the slowest files to what `--durations=N` prints."""

from collections import Counter

import pytest


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    if config.option.durations is None:
        return
    seconds, cases = Counter(), Counter()
    for reports in terminalreporter.stats.values():
        for report in reports:
            if type(report) is pytest.TestReport:  # the time of a subtest is part of its test's
                seconds[report.fspath] += report.duration
                cases[report.fspath] += report.when == "setup"
    terminalreporter.write_sep("=", "slowest files")
    for file, total_s in seconds.most_common(config.option.durations or None):
        terminalreporter.line(f"{total_s:6.1f}s {cases[file]:4} cases  {file}")
