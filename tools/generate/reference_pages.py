"""The pages in docs/reference that repeat what the code says, and the OpenAPI document."""

import json
import shlex
import textwrap
from collections.abc import Iterable, Iterator

import yaml

from simpul_server.api import limit_counts, response_guarantees
from simpul_server.api.scope import VERBS, Scope
from simpul_server.catalog import OPERATIONS, READS, SECTIONS
from simpul_server.http.api_document.openapi import document
from simpul_server.keys import Keys
from simpul_server.settings.definitions import SETTINGS
from simpul_server.store.connection.redis_permissions import OF_GROUP, OF_REPLICATION_LINK, OF_SENTINEL, Rights
from tools.generate.data_page import data_page
from tools.generate.memory_page import memory_page
from tools.generate.page_parts import table, with_parts, with_urls_as_code
from tools.generate.request_tables import api_page


def _configuration_page() -> str:
    rows = (
        (
            f"`{setting.env}`",
            f"`{setting.default}`" if setting.default else "empty",
            setting.unit,
            with_urls_as_code(setting.accepts),
            with_urls_as_code(setting.about),
        )
        for setting in SETTINGS
    )
    settings = table(("variable", "default", "unit", "accepts", "meaning and danger"), rows)
    return with_parts("docs/reference/configuration.md", {"settings": settings})


def _limits_page() -> str:
    defaults = {item.env: f"{item.default} {item.unit}" if item.default else "none" for item in SETTINGS}
    rows = (
        (
            f"`{item.name}`",
            item.about,
            item.outcome,
            f"`{item.setting}`" if item.setting else "",
            defaults.get(item.setting, ""),
        )
        for item in limit_counts.ALL
    )
    limits = table(("limit", "what is limited", "beyond it", "setting", "default"), rows)
    return with_parts("docs/reference/limits.md", {"limits": limits})


def _answers_page() -> str:
    parts = {
        "guarantees": table(("answer", "you may count on", "while"), response_guarantees.ALL),
        "successes": table(
            ("answer", "requests"), ((item.name, ", ".join(_with(item))) for item in response_guarantees.SUCCESSES)
        ),
    }
    return with_parts("docs/reference/answers.md", parts)


def _with(guarantee: response_guarantees.Guarantee) -> Iterator[str]:
    """The requests whose responses give this guarantee."""
    for operation in OPERATIONS:
        if operation.guarantee is guarantee:
            yield f"[`POST {operation.path}`](api.md#post-{operation.path.replace('/', '')})"
    yield from (f"`GET {read.path}`" for read in READS if read.guarantee is guarantee)


def _redis_user_page() -> str:
    alone, clustered = (Rights(Keys("simpul"), of_redis_cluster=is_one).rules for is_one in (False, True))
    sentinel_cli = "redis-cli -p 26379"
    link_rules = ("resetchannels", "on", ">another-long-password", *OF_REPLICATION_LINK)
    parts = {
        "new user": _create_user(alone),
        "user of one server": _grant_commands((*alone, "+select")),
        "user of a cluster": _grant_commands(clustered),
        "keys of a group": _set_user((rule for rule in OF_GROUP if rule.startswith("~")), "redis-cli"),
        "user of a group": _grant_commands((*alone, "+select", *OF_GROUP)),
        "user of the replication link": _set_user(link_rules, "redis-cli", "simpul-replica"),
        "new user of a sentinel": _create_user(OF_SENTINEL, sentinel_cli),
        "user of a sentinel": _grant_commands(OF_SENTINEL, sentinel_cli),
    }
    return with_parts("docs/reference/redis-user.md", parts)


def _create_user(rules: Iterable[str], program: str = "redis-cli") -> str:
    """The line with a user's password, keys and channels. `resetchannels` comes first, because a new user of Redis 6.2
    has access to all channels."""
    patterns = [rule for rule in rules if not rule.startswith("+")]
    return _set_user(("resetchannels", "on", ">a-long-password", *patterns), program)


def _grant_commands(rules: Iterable[str], program: str = "redis-cli") -> str:
    """The line that an upgrade repeats. It has no patterns, which Redis refuses for a user with `~*` or `&*`."""
    return _set_user(sorted(rule for rule in rules if rule.startswith("+")), program)


def _set_user(rules: Iterable[str], program: str, user: str = "simpul") -> str:
    """A wrapped line for the shell."""
    lines = textwrap.wrap(f"{program} ACL SETUSER {user} {shlex.join(rules)}", 110, break_on_hyphens=False)
    return "```sh not-run: tests/cluster/redis runs it\n" + " \\\n  ".join(lines) + "\n```\n"


def _access_page() -> str:
    rows = ((f"`{Scope(verb, 'PREFIX')}`", about) for verb, about in VERBS.items())
    return with_parts("docs/reference/access.md", {"scopes": table(("scope", "allows to"), rows)})


def _api_document() -> str:
    # A copy shares no parts, which would become aliases. openapi-generator refuses a file with more than 50 of those.
    unshared = json.loads(json.dumps(document(SECTIONS)))
    text = yaml.safe_dump(unshared, sort_keys=False, width=120, allow_unicode=True)
    return f"# Made from simpul_server/catalog.py by `make generate`; served as JSON at /openapi.json.\n{text}"


FILES = {
    "docs/reference/configuration.md": _configuration_page,
    "docs/reference/limits.md": _limits_page,
    "docs/reference/memory.md": memory_page,
    "docs/reference/data.md": data_page,
    "docs/reference/answers.md": _answers_page,
    "docs/reference/redis-user.md": _redis_user_page,
    "docs/reference/access.md": _access_page,
    "docs/reference/api.md": api_page,
    "docs/api_spec.yaml": _api_document,
}
