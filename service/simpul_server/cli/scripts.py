"""`simpul scripts`: shows the script sets of the cluster and of this installation, and carries out the steps of a
roll-out.
"""

import json
import textwrap
import time
import uuid
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import click
from simpul.cli.options import Seconds

from simpul_server.cli.common import WIDTH, Failure, ListingGroup, Misuse, json_option, note
from simpul_server.cli.node_requests import Node, NodeAway, Refusal, from_each, node_option
from simpul_server.cli.table import table, when
from simpul_server.cluster.upgrade import FIX_SCRIPT, Installation, activation_obstacle
from simpul_server.store.lua_build.lua_header import SYNTAX_ERROR, BundleError

if TYPE_CHECKING:
    from simpul_server.store.lua_build.bundle import LuaScript, ScriptSet

RESTART_AFTER_EDIT = "Nodes read lua/ only when they start: after an edit, restart them or `make run`"
_QUERY_TIMEOUT_S = 2.0
"""How many seconds `list` waits for each node. An incomplete list is better than none."""
_RETRY_DELAY_S = 0.1
_REPORT_WAIT_S = 3.0
"""Seconds to wait for the nodes to report to a new leader."""
_ELECTION_WAIT_S = 10.0
"""Seconds to wait for a new leader. The last restart of an upgrade often causes an election."""
_LEADER_CHANGE_CODES = ("not_committed", "decision_unknown")


class _NodeScripts(NamedTuple):
    installation: Installation
    loaded: dict[str, str] | None
    """By script set: empty if the node has loaded it, else why not. None if that is unknown."""


@click.group(cls=ListingGroup)
def scripts() -> None:
    """Manage the Lua scripts of this installation and of the cluster. Without a command, list them."""


@scripts.command("list")
@node_option
@json_option
def list_sets(node: Node, as_json: bool) -> None:
    """List the scripts of this installation, with the SHA-1 for EVALSHA and a description. If a node responds, list
    the cluster's script sets: which one is active, and where each is loaded."""
    from simpul_server.store.lua_build.bundle import shipped  # noqa: PLC0415

    script_set = shipped()
    away, seen = "", None
    try:
        seen = _cluster_sets(node)
    except NodeAway as error:
        away = error.message
    if as_json:
        own = {name: {"sha": script.sha, "summary": script.summary} for name, script in script_set.scripts.items()}
        click.echo(json.dumps({"script_set": script_set.version, "scripts": own, "cluster": seen}, indent=2))
        return
    click.echo("\n".join(table((name, script.sha, script.summary) for name, script in script_set.scripts.items())))
    click.echo(f"script set {script_set.version}")
    if seen is None:
        note(f"only the scripts of this installation are shown, because {away}")
    else:
        click.echo("\n" + "\n".join(_cluster_lines(seen)))
        if script_set.version not in seen["sets"]:
            note(f"this installation's script set {script_set.version} is not staged. {RESTART_AFTER_EDIT}")


def _cluster_sets(node: Node) -> dict[str, Any]:
    """The script sets that `node` knows, each with the state that every node of the cluster reports."""
    page = node.get("/scripts", _QUERY_TIMEOUT_S)
    members = _scripts_of_nodes(node)
    for version, info in page["sets"].items():
        info["loaded"] = {installation.name: _loaded(version, loaded) for installation, loaded in members}
    return {"url": node.url, "fence": page["fence"], "layout": page["layout"], "sets": page["sets"]}


def _scripts_of_nodes(node: Node) -> list[_NodeScripts]:
    """What each node says itself or, if this shell cannot reach it, has recently reported to the leader."""
    cluster = node.get("/cluster")
    reports = {url: report for url, report in cluster["nodes"].items() if "#" not in url}
    members = []
    for url, page in from_each(node, reports, "/scripts", _QUERY_TIMEOUT_S).items():
        report, shipped, loaded = reports[url], None, None
        if page is not None:
            shipped, loaded = page["shipped"], {version: info["loaded"] for version, info in page["sets"].items()}
        elif report["heard_ms"] is not None and report["heard_ms"] <= cluster["settings"]["owner_silent_ms"]:
            shipped, loaded = report["shipped"], report["loaded"]
        members.append(_NodeScripts(Installation(report["name"], url, report["votes"], shipped), loaded))
    return sorted(members)


def _loaded(version: str, loaded: dict[str, str] | None) -> str:
    """Empty if the node has loaded the set on every Redis, else why it has not."""
    return "does not respond" if loaded is None else loaded.get(version, "has not received it yet")


def _cluster_lines(seen: Mapping[str, Any]) -> Iterable[str]:
    yield f"The cluster at {seen['url']} has the fence {seen['fence']} and data of layout {seen['layout']}:"
    rows = [("script set", "state", "staged", "reads layout", "loaded by")]
    reasons = []
    for version, info in seen["sets"].items():
        ready = " ".join(name for name, why in info["loaded"].items() if not why) or "nobody"
        reads = ", ".join(map(str, info["reads"]))
        rows.append((version, info["state"], when(info["staged_at_ms"]), reads, ready))
        reasons += [f"{version}: {name}: {why}" for name, why in info["loaded"].items() if why]
    yield from table(rows)
    yield from reasons


@scripts.command()
@click.argument("names", nargs=-1, metavar="[NAME]...")
def show(names: tuple[str, ...]) -> None:
    """Describe scripts of this installation: what each promises, its keys, arguments and replies. Without NAME,
    describe all. An optional name ends with ?, one with a default with =DEFAULT, and a place that repeats with +.

    For NAME:LINE of a built script, or an error that redis-cli has printed, show the source file and line."""
    from simpul_server.store.lua_build.bundle import shipped  # noqa: PLC0415

    own = shipped().scripts
    if names and all(":" in name for name in names):
        click.echo("\n".join(_source_location(name, own) for name in names))
        return
    for name in names:
        if name not in own:
            raise Misuse(f"there is no script '{name}'; `simpul scripts` lists them")
    click.echo("\n\n".join("\n".join(_description(own[name])) for name in names or own))


def _source_location(text: str, own: Mapping[str, "LuaScript"]) -> str:
    from simpul_server.store.lua_build.source_map import LINE_IN_ERROR, source_line  # noqa: PLC0415

    if in_error := LINE_IN_ERROR.search(text):
        name = next((script.name for script in own.values() if script.sha in text), "")
        line = in_error[1]
        if not name:
            raise Failure(f"the error has no SHA of a script of this installation. {RESTART_AFTER_EDIT}")
    else:
        name, _, line = text.partition(":")
    is_line = name in own and line.isdecimal() and int(line) <= own[name].source.count("\n") + 1
    if is_line and (location := source_line(own[name].source, int(line))):
        return f"{location}, in the script {name}"
    raise Misuse(f"'{text}' is neither an error of a script nor a line of one, such as lock.acquire:12")


def _description(script: "LuaScript") -> Iterable[str]:
    yield click.style(textwrap.fill(f"{script.name}: {script.summary}", WIDTH), bold=True)
    yield textwrap.fill(f"Promises: {script.promises}", WIDTH)
    rows = []
    for title, arguments in (("KEYS", script.keys), ("ARGV", script.args)):
        for number, arg in enumerate(arguments, 1):
            mark = {None: "", "": "?"}.get(arg.default, f"={arg.default}")
            rows.append((f"  {title}[{number}{'+' * arg.repeats}]", arg.name + mark, arg.about))
    yield from table(rows)
    yield "Replies:"
    for reply in script.replies:
        yield f"  {reply.code} {reply.values}".rstrip() + f": {reply.about}" * bool(reply.about)
    yield f"Complexity: {script.complexity}. Retry: {script.retry}."


@scripts.command()
@click.argument("folder", type=click.Path(file_okay=False, path_type=Path))
def dump(folder: Path) -> None:
    """Write the scripts of this installation into FOLDER, in the form that `redis-cli --ldb --eval` accepts."""
    from simpul_server.store.lua_build.bundle import shipped  # noqa: PLC0415

    write_sources(folder, {name: script.source for name, script in shipped().scripts.items()})


def write_sources(folder: Path, sources: Mapping[str, str]) -> None:
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, source in sources.items():
            (folder / f"{name}.lua").write_text(source, encoding="utf-8")
    except OSError as error:
        raise Failure(f"cannot write scripts into {folder}: {error.strerror}") from error


@scripts.command()
@node_option
@json_option
def stage(node: Node, as_json: bool) -> None:
    """Make this installation's script set known to the cluster. At least one node of the cluster must have the same set
    installed. Every node loads the set, but does not use it yet."""
    from simpul_server.store.lua_build.bundle import shipped  # noqa: PLC0415

    response = _change(node, "/scripts/stage", version=shipped().version)
    version, page = response["version"], _scripts_page(node)
    if error := _syntax_error(page, version):
        outcome = f", but has a {error}. {FIX_SCRIPT}"
    elif page and page["version"] == version:
        outcome = " and active already"
    else:
        outcome = f"{activation_warning(page, shipped().layout)}; next: simpul scripts activate {version}"
    _print_result(response, as_json, f"script set {version} is staged{outcome}")


def _syntax_error(page: Any, version: str) -> str:
    """The syntax error that GET /scripts shows for a set, if any."""
    reason: str = page["sets"][version]["loaded"] if page and version in page["sets"] else ""
    return reason if reason.startswith(SYNTAX_ERROR) else ""


def _scripts_page(node: Node) -> Any:
    """GET /scripts, or None. Without it the commands promise no way back: the key may lack the scope to read."""
    try:
        return node.get("/scripts")
    except Failure:
        return None


def activation_warning(page: Any, layout: int) -> str:
    """A parenthesis if the active set of GET /scripts cannot read this layout; else no text."""
    active = page["sets"].get(page["version"]) if page else None
    if active is None or max(layout, page["layout"]) in active["reads"]:
        return ""
    return f" (the activation cannot be undone: the former release cannot read layout {layout})"


_wait_option = click.option(
    "--wait",
    "wait_s",
    type=Seconds(0, 600),
    default=3.0,
    show_default=True,
    help="Seconds to wait until every live node has loaded it.",
)


@scripts.command()
@click.argument("version", required=False)
@node_option
@_wait_option
@json_option
def activate(*, version: str | None, node: Node, wait_s: float, as_json: bool) -> None:
    """Make every node use the scripts of VERSION from now on. Without VERSION, complete an upgrade: stage and activate
    the scripts that all nodes were installed with."""
    if version is None:
        version = _shipped_by_all(node)
        _change(node, "/scripts/stage", version=version)
    before = _scripts_page(node)
    response = _retry_until_loaded(lambda: _change(node, "/scripts/activate", version=version), wait_s)
    if before and before["version"] == version:
        _print_result(response, as_json, f"script set {version} is active already, so nothing was changed")
        _warn_if_installation_differs(version)
    else:
        _print_activation(node, response, as_json, f"is active{_way_back(node, before, version)}")


def _warn_if_installation_differs(active: str) -> None:
    from simpul_server.store.lua_build.bundle import shipped  # noqa: PLC0415

    try:
        if shipped().version != active:
            note(f"this installation has another script set, {shipped().version}. {RESTART_AFTER_EDIT}")
    except BundleError as error:
        note(f"the scripts of this installation cannot be built: {error}")


def _print_activation(node: Node, response: Any, as_json: bool, outcome: str) -> None:
    version, automatic = response["version"], _automatic_set(node)
    if automatic in (None, version):
        _print_result(response, as_json, f"script set {version} {outcome}")
        return
    _print_result(response, as_json, f"script set {version} is active only for a moment")
    note(
        f"the leader returns to the installed set {automatic}, because of SIMPUL_SCRIPTS_AUTO=1, which `make run` and "
        "`simpul up` set. To go back, restore the earlier lua/ or release, and restart the nodes"
    )


def _automatic_set(node: Node) -> str | None:
    """The set that the leader activates by itself. None if there is none, or if that is unknown."""
    page = _scripts_page(node)
    if not page or not page["auto_activates"] or _syntax_error(page, page["shipped"]):
        return None
    try:
        installed = {report["shipped"] for report in node.get("/cluster")["nodes"].values()}
    except Failure:
        return None
    return str(page["shipped"]) if installed == {page["shipped"]} else None


def _way_back(node: Node, before: Any, version: str) -> str:
    # Before the activation, this node may not have received the set yet.
    after = _scripts_page(node) if before and before["version"] != version else None
    if not after or version not in after["sets"]:
        return ""
    if activation_warning(before, layout := after["sets"][version]["layout"]):
        return f"; there is no way back, because the former release cannot read layout {layout}"
    return "" if _automatic_set(node) else "; to undo: simpul scripts rollback"


def _shipped_by_all(node: Node) -> str:
    """The script set in the installation of every node. Raises Failure if they differ, or one is unreachable."""
    ends_at = time.monotonic() + _REPORT_WAIT_S
    while True:
        installations = [member.installation for member in _scripts_of_nodes(node)]
        versions = {installation.script_set for installation in installations}
        if None not in versions or time.monotonic() > ends_at:
            break
        time.sleep(_RETRY_DELAY_S)
    if not any(versions):
        raise Failure(f"nothing was activated, because {node.url} reaches no leader. See `simpul status`")
    if obstacle := activation_obstacle(installations):
        raise Failure(f"nothing was activated. {obstacle.detail} {obstacle.action} To skip this check, name a VERSION")
    return str(versions.pop())


@scripts.command()
@node_option
@_wait_option
@json_option
def rollback(*, node: Node, wait_s: float, as_json: bool) -> None:
    """Return to the script set that was active before, unless the activation has raised the layout of the data."""
    response = _retry_until_loaded(lambda: _change(node, "/scripts/rollback"), wait_s)
    _print_activation(node, response, as_json, "is active again")


def _change(node: Node, path: str, **fields: Any) -> Any:
    """Sends a step of a roll-out, and repeats it while the leader changes. Its request id makes it count once."""
    request_id, ends_at = uuid.uuid4().hex, time.monotonic() + _ELECTION_WAIT_S
    while True:
        try:
            return node.post(path, request_id=request_id, **fields)
        except Refusal as refusal:
            if refusal.code not in _LEADER_CHANGE_CODES or time.monotonic() > ends_at:
                raise
        time.sleep(_RETRY_DELAY_S)


def _retry_until_loaded(act: Callable[[], Any], wait_s: float) -> Any:
    """Retries an activation briefly: a node takes up to a second to report a newly loaded set to the leader."""
    ends_at = time.monotonic() + wait_s
    while True:
        try:
            return act()
        except Refusal as refusal:
            if SYNTAX_ERROR in refusal.message:
                raise Failure(f"{refusal.message.partition(' Nothing was changed.')[0]} {FIX_SCRIPT}") from None
            if refusal.code != "script_set_not_loaded" or time.monotonic() > ends_at:
                raise
        time.sleep(_RETRY_DELAY_S)


def _print_result(response: Any, as_json: bool, sentence: str) -> None:
    click.echo(json.dumps(response, indent=2) if as_json else sentence)


@scripts.command()
@click.argument("a", required=False)
@click.argument("b", required=False)
@node_option
def diff(*, a: str | None, b: str | None, node: Node) -> None:
    """Show the changes in the scripts from script set A to B. By default, A is the active set, and B is the one of this
    installation."""
    from simpul_server.cli.script_diff import diff_lines  # noqa: PLC0415
    from simpul_server.store.lua_build.bundle import shipped  # noqa: PLC0415

    own = shipped()
    before = _sources(node, a or node.get("/scripts")["version"], own)
    after = _sources(node, b or own.version, own)
    lines = list(diff_lines(before, after))
    if not lines:
        note(f"{before['version']} and {after['version']} are the same scripts")
    for line in lines:
        click.echo(click.style(line, fg={"+": "green", "-": "red"}.get(line[:1])))


def _sources(node: Node, version: str, own: "ScriptSet") -> dict[str, Any]:
    if version != own.version:
        page: dict[str, Any] = node.get(f"/scripts/{version}")
        return page
    scripts = {name: {"source": script.source} for name, script in own.scripts.items()}
    return {"version": version, "layout": own.layout, "reads": own.reads, "scripts": scripts}
