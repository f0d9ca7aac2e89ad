"""public_surface.txt: what programs may rely on, one fact a line. `make generate` only ever adds to it.

A line is `subject: fact`, and must stay true in every later release. Most must be found again as they are. A limit
(`at least`, `at most`) may widen, and what a request or a call `requires` may become less.
"""

import inspect
import json
import math
import re
from collections.abc import Iterable, Iterator
from importlib import import_module
from string import Formatter
from typing import Any

import click
from simpul.cli.main import cli
from simpul.testing import SimpulFixture

from simpul_server import limits
from simpul_server.api.scope import VERBS
from simpul_server.catalog import OPERATIONS, SECTIONS
from simpul_server.development import evalsha
from simpul_server.error_registry import BY_CODE
from simpul_server.http.api_document.openapi import document
from simpul_server.settings.definitions import SETTINGS
from simpul_server.store.lua_build.bundle import shipped
from tools.generate import ROOT
from tools.generate.client_pages import _CLASSES, _attributes

PATH = "tools/generate/public_surface.txt"
_ELASTIC = re.compile(r"(.+: (at least|at most|requires)) (.*)")
_BOUNDS = {
    "integer": ("minimum", "maximum"),
    "number": ("minimum", "maximum"),
    "string": ("minLength", "maxLength"),
    "array": ("minItems", "maxItems"),
    "object": ("minProperties", "maxProperties"),
}
_NO_PROMISES = ("CLOCK_DRIFT_MAX", "COPIED_AT_ONCE_MAX")
"""Constants in limits.py that limit no request."""
_LIFTED_LIMITS = ("RATE_RESERVATIONS_MAX",)
"""Limits of earlier releases that no longer apply."""
Schema = dict[str, Any]


def recorded() -> list[str]:
    path = ROOT / PATH
    return path.read_text(encoding="utf-8").splitlines() if path.exists() else []


def present() -> set[str]:
    """The facts of this checkout."""
    return {
        *_http(),
        *_errors(),
        *_limits(),
        *_commands(cli, "simpul"),
        *_settings(),
        *_metrics(),
        *_python(),
        *_typescript(),
        *_scripts(),
    }


def broken(promised: Iterable[str], facts: set[str]) -> list[str]:
    """The promised lines that are not true of these facts, each with what is true instead."""
    elastic = {found[1]: found[3] for found in map(_ELASTIC.fullmatch, facts) if found}
    lost = []
    for line in promised:
        found = _ELASTIC.fullmatch(line)
        if line in facts or (found and found[1] in elastic and _is_wider(found[2], elastic[found[1]], found[3])):
            continue
        subject, _, fact = line.partition(": ")
        alike = found[1] if found else f"{subject}: {fact.partition(' ')[0]}"
        now = sorted(other.partition(": ")[2] for other in facts if other.startswith(alike))
        lost.append(f"{line}  (now: {', '.join(now) or 'gone'})")
    return lost


def _is_wider(kind: str, now: str, before: str) -> bool:
    if kind == "requires":
        return set(now.split()) <= {*before.split(), "nothing"}
    return float(now) <= float(before) if kind == "at least" else float(now) >= float(before)


def _bounds(subject: str, least: float | None, most: float | None) -> Iterator[str]:
    """A limit that is absent is a fact, too: a new one would refuse what was accepted."""
    yield f"{subject}: at least {_number(-math.inf if least is None else least)}"
    yield f"{subject}: at most {_number(math.inf if most is None else most)}"


def _requires(subject: str, names: Iterable[str]) -> str:
    return f"{subject}: requires {' '.join(sorted(names)) or 'nothing'}"


def _number(value: float) -> str:
    return str(int(value) if math.isfinite(value) and value == int(value) else value)


def _shown(value: object) -> str | None:
    """A default, or None for one that is no plain value. 30 and 30.0 are the same."""
    if isinstance(value, int | float) and not isinstance(value, bool):
        return _number(value)
    return json.dumps(value) if isinstance(value, str | bool | list | tuple | None) else None


def _http() -> Iterator[str]:
    api = document(SECTIONS)
    schemas = api["components"]["schemas"]
    for path, methods in api["paths"].items():
        for method, endpoint in methods.items():
            route = f"http {method.upper()} {path}"
            yield f"{route}: is {endpoint['operationId']}"
            parameters = endpoint.get("parameters", ())
            yield _requires(route, (param["name"] for param in parameters if param.get("required")))
            for param in parameters:
                yield from _taken(f"{route} {param['in']} {param['name']}", param["schema"], schemas)
            for content in endpoint.get("requestBody", {}).get("content", {}).values():
                yield from _taken(f"{route} body", content["schema"], schemas)
            for content in endpoint["responses"]["200"].get("content", {}).values():
                yield from _given(f"{route} answer", content.get("schema", {}), schemas)
    yield from (f"scope {verb}: exists" for verb in VERBS)


def _forms(schema: Schema, schemas: Schema) -> Iterator[Schema]:
    """The alternatives of a schema, each with one type."""
    if "$ref" in schema:
        yield from _forms(schemas[schema["$ref"].rpartition("/")[2]], schemas)
    elif alternatives := schema.get("anyOf") or schema.get("oneOf"):
        for option in alternatives:
            yield from _forms(option, schemas)
    else:
        kinds = schema.get("type", "any")
        yield from ({**schema, "type": kind} for kind in (kinds if isinstance(kinds, list) else [kinds]))


def _taken(subject: str, schema: Schema, schemas: Schema) -> Iterator[str]:
    """What a part of a request may be."""
    if "default" in schema:
        yield f"{subject}: default {_shown(schema['default'])}"
    for number, form in enumerate(_forms(schema, schemas)):
        if fields := form.get("properties"):
            tag = next((prop["const"] for prop in fields.values() if "const" in prop), None)
            named = f"{subject}({tag or form['required'][0]})" if tag or number else subject
            yield _requires(named, form.get("required", ()))
            for name, field in fields.items():
                yield from _taken(f"{named}.{name}", field, schemas)
        elif "enum" in form or "const" in form:
            yield from (f"{subject}: takes {_shown(word)}" for word in form.get("enum") or [form["const"]])
        else:
            yield f"{subject}: takes {form['type']}"
            if form["type"] in _BOUNDS:
                yield from _bounds(subject, *map(form.get, _BOUNDS[form["type"]]))
            yield from (line for item in _items(form) for line in _taken(f"{subject}[]", item, schemas))


def _given(subject: str, schema: Schema, schemas: Schema) -> Iterator[str]:
    """What a part of a response is."""
    for form in _forms(schema, schemas):
        if form["type"] != "null":
            yield f"{subject}: is {form['type']}"
        for name, field in form.get("properties", {}).items():
            yield from _given(f"{subject}.{name}", field, schemas)
        yield from (line for item in _items(form) for line in _given(f"{subject}[]", item, schemas))


def _items(form: Schema) -> list[Schema]:
    inner = form.get({"array": "items", "object": "additionalProperties"}.get(form["type"], ""))
    return [inner] if isinstance(inner, dict) else []


def _errors() -> Iterator[str]:
    for code, error in BY_CODE.items():
        yield f"error {code}: status {error.status}"
        yield f"error {code}: retry {error.retry}"
        texts = f"{error.detail_template} {error.action}"
        yield from (f"error {code}: has {name}" for _, name, _, _ in Formatter().parse(texts) if name)


def _limits() -> Iterator[str]:
    yield from (f"limit {name}: at most inf" for name in _LIFTED_LIMITS)
    for name, value in vars(limits).items():
        if name.endswith(("_MAX", "_DEFAULT")) and name not in _NO_PROMISES:
            yield f"limit {name}: {'at most' if name.endswith('_MAX') else 'default'} {_number(value)}"


def _commands(command: click.Command, name: str) -> Iterator[str]:
    subject, context = f"command {name}", click.Context(command)
    yield _requires(
        subject, (param.opts[0] for param in command.params if param.required and isinstance(param, click.Option))
    )
    arguments = [param for param in command.params if isinstance(param, click.Argument)]
    for param in command.params:
        words = (
            [f"argument {arguments.index(param) + 1}"] if param in arguments else (*param.opts, *param.secondary_opts)
        )
        for word in words:
            yield from _parameter(f"{subject} {word}", param)
    if isinstance(command, click.Group):
        for word in command.list_commands(context):
            if (inner := command.get_command(context, word)) is not None:
                yield from _commands(inner, f"{name} {word}")


def _parameter(subject: str, param: click.Parameter) -> Iterator[str]:
    is_switch = getattr(param, "is_flag", False)
    yield f"{subject}: {'is a switch' if is_switch else 'takes a value'}"
    if param.multiple or param.nargs < 0:
        yield f"{subject}: repeats"
    if isinstance(param, click.Argument) and not param.required:
        yield f"{subject}: is optional"
    if not is_switch and param.default is not None and (default := _shown(param.default)):
        yield f"{subject}: default {default}"
    yield from (f"{subject}: takes {_shown(word)}" for word in getattr(param.type, "choices", ()))
    if isinstance(param.type, type(click.INT) | type(click.FLOAT)):
        yield from _bounds(subject, getattr(param.type, "min", None), getattr(param.type, "max", None))


def _settings() -> Iterator[str]:
    for setting in SETTINGS:
        yield f"setting {setting.env}: default {_shown(setting.default)}"
        if found := re.fullmatch(r"(\d+)-(\d+)", setting.accepts):
            yield from _bounds(f"setting {setting.env}", int(found[1]), int(found[2]))


def _metrics() -> Iterator[str]:
    """From their page, which a test compares with a node."""
    page = (ROOT / "docs/reference/metrics.md").read_text(encoding="utf-8")
    for name, kind, labels in re.findall(r"^\| `(simpul_\w+)` \| (\w+) \|([^|]*)\|", page, re.MULTILINE):
        yield f"metric {name}: is a {kind}"
        yield from (f"metric {name}: has {label}" for label in re.findall(r"\w+", labels))


def _python() -> Iterator[str]:
    kinds = {*_CLASSES, SimpulFixture}
    for module in map(import_module, ("simpul", "simpul.aio", "simpul.blocking", "simpul.errors", "simpul.sqlalchemy")):
        defined = (name for name, value in vars(module).items() if getattr(value, "__module__", "") == module.__name__)
        for name in getattr(module, "__all__", None) or (name for name in defined if name[0] != "_"):
            yield f"python {module.__name__}.{name}: exists"
            kinds.add(getattr(module, name))
    for kind in kinds:
        yield from _class(kind) if isinstance(kind, type) else _function(f"python {kind.__name__}", kind)


def _class(kind: type[Any]) -> Iterator[str]:
    subject, bases = f"python {kind.__name__}", kind.__mro__
    if issubclass(kind, BaseException):
        yield from (f"{subject}: is a {base.__name__}" for base in bases[1 : bases.index(BaseException)])
    if kind.__module__ == "simpul.errors":
        return  # their fields are those of the error codes
    if kind.__name__ in ("Simpul", "AsyncSimpul", "Retry", "Reject", "Outbox"):
        yield from _function(subject, kind.__init__)
    yield from (f"{subject}.{name}: exists" for base in bases for name, _ in _attributes(base) if name[0] != "_")
    yield from (f"{subject}.{name}: position {at}" for at, name in enumerate(getattr(kind, "_fields", ()), 1))
    if hasattr(kind, "_fields"):
        yield f"{subject}: unpacks into {len(kind._fields)} items"
    for name, member in inspect.getmembers(kind, inspect.isfunction):
        if name[0] != "_" and member.__module__.startswith("simpul"):
            yield from _function(f"{subject}.{name}", member)


def _function(subject: str, function: Any) -> Iterator[str]:
    parameters = [param for param in inspect.signature(function).parameters.values() if param.name != "self"]
    named = [param for param in parameters if param.kind not in (param.VAR_POSITIONAL, param.VAR_KEYWORD)]
    yield _requires(f"{subject}()", (param.name for param in named if param.default is param.empty))
    for at, param in enumerate(parameters, 1):
        if param not in named:
            yield f"{subject}(): takes {'*' if param.kind is param.VAR_POSITIONAL else '**'}"
            continue
        if param.kind is not param.KEYWORD_ONLY:
            yield f"{subject}({param.name}): position {at}"
        if param.kind is not param.POSITIONAL_ONLY:
            yield f"{subject}({param.name}): is a keyword"
        if default := _shown(param.default):
            yield f"{subject}({param.name}): default {default}"


def _typescript() -> Iterator[str]:
    """What index.ts exports, with the members of classes and interfaces. Prettier gives the sources their layout."""
    folder = ROOT / "client/js/src"
    for names, module in re.findall(r'\{([^}]+)\} from "\./(.+)"', (folder / "index.ts").read_text(encoding="utf-8")):
        source = (folder / f"{module}.ts").read_text(encoding="utf-8")
        for name in re.findall(r"\b(?!type\b)\w+", names):
            yield f"typescript {name}: exists"
            body = re.search(rf"^export (?:class|interface) {name}\b.*?^}}", source, re.MULTILINE | re.DOTALL)
            members = re.findall(r"^(?:  (?:async \*?)?| +readonly )(\w+)[?:(<]", body[0] if body else "", re.MULTILINE)
            yield from (f"typescript {name}.{member}: exists" for member in members if member != "constructor")


def _scripts() -> Iterator[str]:
    """The scripts that bear the name of an operation, with the fields that `simpul evalsha` takes."""
    names = {f"{path[1]}.{path[-1]}" for path in (op.function.__module__.split(".") for op in OPERATIONS)}
    for name in names & shipped().scripts.keys():
        script = shipped().scripts[name]
        fields = re.findall(r"^  (\[?)(\w+)=(\S*?)\]?(?: |$)", evalsha.usage(script), re.MULTILINE)
        yield _requires(f"script {name}", (field for optional, field, _ in fields if not optional))
        for optional, field, default in fields:
            yield f"script {name} {field}: exists"
            if optional:
                yield f"script {name} {field}: default {_shown(default)}"
        yield from (f"script {name}: answers {reply.code}" for reply in script.replies)


def _list() -> str:
    return "".join(f"{line}\n" for line in sorted({*recorded(), *present()}))


FILES = {PATH: _list}
