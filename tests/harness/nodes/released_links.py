"""The links to the manual that releases print: in errors, logs, the status, alerts, configuration and chart notes."""

import re
import subprocess
from functools import cache

from simpul_server.console import moved
from tests.harness.nodes.releases import COMMITS, require_commit
from tests.harness.support import ROOT

_SHIPPED = ("service", "client", "lua", "docker")
_PAGE = r"docs/([\w/-]+\.md)"


@cache
def released_links() -> list[str]:
    """Each is a page below docs/, with its anchor if it has one."""
    return sorted({link for commit in COMMITS.values() for link in _links_of(commit)})


def destination(link: str) -> tuple[str, str]:
    """The page and the heading that have the link's content today. The heading is empty for a whole page."""
    name, _, anchor = link.partition("#")
    if link in moved():
        name, _, anchor = moved()[link].partition("#")
    return moved().get(name, name).partition("#")[0], anchor


def _links_of(commit: str) -> set[str]:
    require_commit(commit)
    source = _matching_lines(commit, r"docs/|\}#|chapter = ", *_SHIPPED)
    for constant, name in re.findall(rf'^(\w+) = "{_PAGE}"', source, re.MULTILINE):
        source = source.replace(f"{{{constant}}}#", f"docs/{name}#")
    links = {name + anchor for name, anchor in re.findall(rf"{_PAGE}(#[\w-]+)?", source)}
    # The values of the variables that stand for an anchor.
    guidance = _matching_lines(commit, '": "', "service/*/guidance.py")
    anchors = {
        "chapter": re.findall(r'chapter = "(.+)"', source),
        "heading": re.findall(r'": "(.+)"', guidance),
        "code": re.findall(r"\w+", _matching_lines(commit, r"^\[", "lua/errors.toml").lower()),
    }
    for name, variable in re.findall(rf"{_PAGE}#\{{(\w+)\}}", source):
        assert anchors[variable], f"{commit} has no values for {name}#{{{variable}}}"
        links.update(f"{name}#{anchor}" for anchor in anchors[variable])
    return links


def _matching_lines(commit: str, pattern: str, *paths: str) -> str:
    command = ["git", "grep", "-I", "-h", "-E", pattern, commit, "--", *paths]
    return subprocess.check_output(command, cwd=ROOT, encoding="utf-8")
