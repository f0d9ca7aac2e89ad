"""Which line of a command's standard error becomes the error of its message."""

import tomllib
from pathlib import Path

import pytest
from simpul.cli.queue_work.failure_cause import cause_in

REPORTS = tomllib.loads(Path(__file__).with_name("error_reports.toml").read_text(encoding="utf-8"))


@pytest.mark.parametrize("runtime", REPORTS)
def test_cause_is_found_in_the_report_of_a_runtime(runtime: str) -> None:
    errors, cause = REPORTS[runtime]["errors"].strip(), REPORTS[runtime]["cause"]
    assert cause_in(errors) == cause
    assert cause_in(errors.replace("\n", "\r\n")) == cause
    assert cause_in(f"Error: an earlier one\n    at retry (/srv/job.js:1:2)\n{errors}") == cause
    assert cause_in(f"{errors}\nthe import has failed") == "the import has failed"


@pytest.mark.parametrize(
    "errors",
    [
        "Node.js v20.20.2",
        'Error: slow\n{\n  "error": "quota"\n}',
        'Error: cache miss\n    at load (/srv/job.js:1:2)\n{\n  "error": "quota"\n}',
        "Error: cache miss\n    at load (/srv/job.js:1:2) {\n  code: 5\n}\nresponse: {\n  status: 429\n}",
        "Error: invalid order\n    at least one item is needed (got 0)",
        "gzip: bad input\nexit status 2",
    ],
)
def test_last_line_stays_if_the_text_only_resembles_a_report(errors: str) -> None:
    assert cause_in(errors) == errors.splitlines()[-1]


def test_long_cause_is_cut_to_300_characters() -> None:
    line = "Can't locate Shop.pm in @INC (@INC contains:" + " /usr/share/perl5" * 30 + ") at job.pl line 1."
    assert cause_in(line) == line[:300]
    assert cause_in(f"{line}\nBEGIN failed--compilation aborted at job.pl line 1.") == line[:300]


@pytest.mark.parametrize(
    ("printed", "cause"),
    [
        ("{\n  code: '23505',\n  message: 'duplicate key'\n}", "{ code: '23505', message: 'duplicate key' }"),
        ("[\n  {\n    path: 'email'\n  }\n]", "[ { path: 'email' } ]"),
        ("ApiFailure {\n  status: 429\n}", "ApiFailure { status: 429 }"),
        ("{\n" + "  a: 1,\n" * 100 + "}", ("{" + " a: 1," * 100)[:300]),
    ],
)
def test_thrown_object_on_several_lines_becomes_one_line(printed: str, cause: str) -> None:
    assert cause_in(f"/srv/job.js:1\nthrow problem;\n^\n{printed}\n\nNode.js v20.20.2") == cause


@pytest.mark.parametrize("report", ["{}", "{}\n    at run (/srv/job.js:1:2)"])
def test_errors_that_differ_in_numbers_and_ids_are_cut_at_the_same_place(report: str) -> None:
    subjects = ("7", "123456", "fe3b2c1d-0a4e-4f6b-9c7d-2e8f1a5b6c3d", "ann@example.com")
    errors = {subject: f"Error: {subject} has {'a long story ' * 40} at job.pl line 1." for subject in subjects}
    assert len({cause_in(report.format(error)).replace(subject, "#") for subject, error in errors.items()}) == 1


def test_long_message_leaves_room_for_its_cause() -> None:
    message = "Error: query failed" + "\nselect a long list of columns" * 20
    cause = cause_in(f"{message}\n    at run (/srv/job.js:1:2) {{\n  [cause]: 'disk full'\n}}")
    assert cause.startswith("Error: query failed select")
    assert cause.endswith("; caused by 'disk full'")
    assert len(cause) <= 300


@pytest.mark.parametrize("title", ["Timeout: no response", "PaymentDeclined", "card expired"])
def test_last_error_is_blamed_whatever_its_name(title: str) -> None:
    frame = "    at run (/srv/job.js:1:2)"
    assert cause_in(f"TypeError: survived\n{frame}\nretrying\n{title}\n{frame}") == title
