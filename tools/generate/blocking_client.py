"""Writes modules of the blocking client from those of the async client, if they differ only in some words.

Lines that end with `# async only` are left out. What follows `# blocking only: ` is put in.
"""

import re
from functools import partial

from tools.generate import ROOT

_ASYNC_ONLY = re.compile(r".*# async only\n")
_IMPORTS = re.compile(r"^(?:from simpul\.\S+ import [^(\n]+\n)+", re.MULTILINE)
_WORDS = {
    r"\bUse it in `async with`, or call `close\(\)` at the end\.": "All threads of a process can share one client.",
    r"the body of the `async with` is cancelled[^.]*\.": "`on_lost` is called in a separate thread.",
    r"SIGTERM, Ctrl-C, or a cancel of this task": "SIGTERM or Ctrl-C",
    r"\n    `max_connections` is .*\n.*\n": "",
    r"`async with`": "`with`",
    r"\basync (def|for|with) ": r"\1 ",
    r"# blocking only: ": "",
    r"\bawait ((?:self\._)?function)(\(.*\))": r"function_checks.finished(\1, \1\2)",
    r"\bawait ": "",
    r"-> AbstractAsyncContextManager": "-> AbstractContextManager",
    r"\bimport AsyncIterator, (.*\bIterable), ": r"import \1, Iterator, ",
    r"\bAsync(?=[A-Z])": "",
    r"\b(Awaitable|Coroutine), ": "",
    r"\bAwaitable\[(\w+)\]": r"\1",
    r", Coroutine\n": "\n",
    r"\bCoroutine\[Any, Any, (\w+)\]": r"\1",
    r"\b__a(enter|exit)__": r"__\1__",
    r"\(Exception, asyncio\.CancelledError\)": "BaseException",
    r"\bsimpul\.aio\b": "simpul.blocking",
    r"\brequire_async\b": "require_blocking",
    r"\btask_owner\b": "thread_owner",
    r"\b(several|[Ee]ach) task": r"\1 thread",
    r'"task"': '"thread"',
    r"\ban async function\b": "a function",
    r"\bAn async function\b": "A function",
    r"\basync code\b": "blocking code",
}


def _blocking_module(name: str) -> str:
    text = _ASYNC_ONLY.sub("", (ROOT / f"client/simpul/aio/{name}.py").read_text(encoding="utf-8"))
    text = _without_parentheses(text)
    for word, other in _WORDS.items():
        text = re.sub(word, other, text)
    text = _IMPORTS.sub(_in_order, text)
    return f"# Made from aio/{name}.py by `make generate`; do not edit.\n{text}"


def _in_order(imports: re.Match[str]) -> str:
    """Sorts imports again, because `simpul.blocking` has another place among them than `simpul.aio`."""
    return "".join(sorted(imports[0].splitlines(keepends=True), key=lambda line: line.split()[1]))


def _without_parentheses(text: str) -> str:
    """Removes parentheses that only `await` needs: `(await call).body` becomes `call.body`."""
    while (start := text.find("(await ")) >= 0:
        depth, end = 1, start + 1
        while depth:
            depth += {"(": 1, ")": -1}.get(text[end], 0)
            end += 1
        text = text[:start] + text[start + len("(await ") : end - 1] + text[end:]
    return text


FILES = {
    f"client/simpul/blocking/{name}.py": partial(_blocking_module, name)
    for name in ("atomic", "cache_client", "cached", "client", "lock", "task", "topic", "topic_admin")
}
