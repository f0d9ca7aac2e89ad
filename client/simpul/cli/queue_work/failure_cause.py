"""Finds the line of a command's standard error that says why the command has failed.

That is usually the last line. But many runtimes end their report of an error with a stack frame or their version, which
is the same for every cause, so all dead letters would form one group.
"""

from __future__ import annotations

import re
from typing import NamedTuple

_LINE_CHARS_MAX = 300


class _ReportForm(NamedTuple):
    """How a runtime reports an uncaught error."""

    last_line: str
    """A pattern for the whole last line of the report, which never names the cause."""
    cause: str
    """A pattern that captures the cause in one of its groups."""


_FRAME = r"(?: {4,}|\t)at .*(?::\d+\)?|\((?:<anonymous>|index \d+|Native Method|Unknown Source)\))"
"""A stack frame of JavaScript or Java."""
_ERROR_TITLE = (
    r'^(?:error: Uncaught (?:\(in promise\) )?|Exception in thread ".*?" |Caused by: )?'
    r"((?:\S.*? )??[\w.$]*(?:Error|Exception)(?: \[\w+\])?(?:: .*)?$|error: .*)"
)
"""The first line of an error of JavaScript or Java, as in `TypeError: text`. It leaves out the runtime's own prefix,
because dead letters are grouped by the beginning of their error."""
_OBJECT = r"(?:[\w$]+ )?[{[](?:\n .*)+\n[]}]"
"""A JavaScript value that is no error, and is printed on several lines."""
_BELOW_SOURCE_LINE = rf"^ *\^+\n+(?:UnhandledPromiseRejection: .*?\. (?=The promise))?({_OBJECT}|\S.*)"
"""Node.js and Bun quote the source, mark the position with `^`, and then print whatever was thrown."""
_JAVASCRIPT_OR_JAVA_CAUSE = f"{_BELOW_SOURCE_LINE}|{_ERROR_TITLE}"
_ERROR_WITH_FIELDS = r"^(\S.*)\n {4}at (?=.*\n(?: .*\n|\n)*\}\Z)"
"""The last line must close this very error, because JSON may follow an error that the program has survived."""

_REPORT_FORMS = {
    "Node.js, Bun": _ReportForm(r"(?:Node\.js|Bun) v\d.*", _JAVASCRIPT_OR_JAVA_CAUSE),
    "Node.js, out of memory": _ReportForm(r" ?\d+: 0x[\da-f]+ .*", r"^(FATAL ERROR: .*)"),
    "Deno, Java, console.error": _ReportForm(rf"{_FRAME}|\t\.\.\. \d+ more", _JAVASCRIPT_OR_JAVA_CAUSE),
    "console.error, an error with fields": _ReportForm(r"\}", _ERROR_WITH_FIELDS),
    "Python, an exception group": _ReportForm(r" +\+-{36}", r"^ +\| ([\w.]+: .*)"),
    "Ruby": _ReportForm(r"\tfrom .*:\d+:in .*", r"^\S.*?:\d+:in .*?': (.*)"),
    "PHP": _ReportForm(r"  thrown in .* on line \d+", r"(?: Uncaught|^Next) (.*)"),
    "Perl, a stack trace": _ReportForm(r"\t.* called at .* line \d+\.?", r"^(\S.* at .* line \d+.*)"),
    "Perl, a compilation": _ReportForm(
        r"BEGIN failed--compilation aborted .*|Execution of .* aborted due to compilation errors\.",
        r"^(?!BEGIN failed|Compilation failed)(Can't locate .*|\S.* at .* line \d+.*)",
    ),
    "Go": _ReportForm(r"\t.*\.(?:go|s):\d+.*|exit status 2", r"^((?:panic|fatal error): .*)"),
    "Rust": _ReportForm(r"note: .*RUST_BACKTRACE.*", r" panicked at .*:\n(.+)"),
    "GNU programs, a usage error": _ReportForm(r"Try '.* --help' for more information\.", r"^(\S+: .*)\nTry '"),
    "env, as for a script with CRLF": _ReportForm(r"\S*env: use -\[v\]S .*", r"^(\S*env: .*)\n"),
}


def cause_in(errors: str) -> str:
    """The last line of a text that is not empty. If that line ends a known report, the last cause in the form of that
    report takes its place.
    """
    lines = [line[:_LINE_CHARS_MAX] for line in errors.splitlines()]
    for form in _REPORT_FORMS.values():
        if re.fullmatch(form.last_line, lines[-1]):
            causes = list(re.finditer(form.cause, "\n".join(lines), re.MULTILINE))
            if causes:
                cause = "".join(causes[-1].groups(default=""))
                return re.sub(r"\n *", " ", cause)[:_LINE_CHARS_MAX]
    return lines[-1]
