"""What the pages say of fields, limits, metrics and codes is what the code says."""

import inspect
import re
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from typing import Any, get_args

import msgspec
import pytest
from simpul import AsyncSimpul

from simpul_server import limits
from simpul_server.api import limit_counts
from simpul_server.api.operation import Operation
from simpul_server.assembly import assemble
from simpul_server.atomic.fields import GroupOperation
from simpul_server.catalog import OPERATIONS, READS
from simpul_server.decisions.replicated.commands import CLUSTER_SETTINGS
from simpul_server.error_registry import BY_CODE
from simpul_server.queue.admin.import_messages import ImportedMessage
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.settings import config, redis_url_options
from simpul_server.settings.definitions import SETTINGS
from simpul_server.store.connection import offers
from simpul_server.store.lua_build.bundle import shipped, sources_dir
from tests.harness.manual_pages import Page, all_pages, page, table
from tests.harness.support import ROOT

API = page("docs/reference/api.md")
ANSWERS = page("docs/reference/answers.md")
PAGES = all_pages()
ERROR_LINK = re.compile(r"\[(\w+)\]\(errors\.md#(\w+)\)")
FIELDS_OF = re.compile(r"<!-- fields of (\w+) -->")
INNER_TYPES = {
    "/queue/import": (ImportedMessage,),
    "/queue/publish": (OutgoingMessage,),
    "/atomic": get_args(GroupOperation),
}
LIMITS = {name for name in vars(limits) if name.isupper()}

OTHER_WORDS = {
    *("cold_start", "task_stats"),  # benchmarks
    "check_at",  # a column of the outbox
    "max_pipeline",  # an option of postgres.js
    # what Redis and redis-py call things
    *("REDISCLI_AUTH", "run_id", "master_replid", "used_memory", "evicted_keys"),
    *("CERT_NONE", "socket_timeout", "decode_responses"),
    # fields of refusals that their sentences do not speak of
    *("held_mode", "waits_for"),
    # what an event contains besides its fields
    "because_of",
    # a field of the audit log's lines
    "left_out",
    # a choice in a topic's settings
    "drop_oldest",
    # fields of the Raft core's own configuration
    *("election_ticks", "snapshot_retry_ticks", "trailing_entries", "promotion_lag_entries"),
    # names in Django, Pydantic and PostgreSQL
    *("REVERSE_KEY_FUNCTION", "serialization_alias", "synchronous_commit"),
    # names in Temporal, in the lock of redis-py, and in the logging of Python
    *("wait_condition", "register_scripts", "disable_existing_loggers"),
    # names in asyncio, and a library that patches it
    *("run_until_complete", "nest_asyncio"),
    # names in kombu
    "auto_delete",
    "get_nowait",
    "do_acquire",  # a method of redis-py's lock
    "worker_threads",  # a module of Node
    "nodejs_compat",  # a flag of Cloudflare Workers
    "extra_float_digits",  # a setting of PostgreSQL
    "sample_limit",  # a setting of Prometheus
    "simpul_server",  # the server's package
    # names in Alembic and in the example application
    *("target_metadata", "DATABASE_URL"),
    # names in the example agent
    *("current_user", "assistant_web", "OPENAI_API_KEY"),
    # the environment of a command under `simpul lock`
    *("SIMPUL_LOCK_TOKEN", "SIMPUL_LOCK_OWNER", "LC_ALL", "LC_CTYPE"),
    *("SIMPUL_MESSAGE_ID", "SIMPUL_MESSAGE_ATTEMPT"),
    # the module of the example for SIMPUL_MIDDLEWARE
    "node_middleware",
    # a reply of scripts
    "TOPIC_KEYS_WANTED",
    # options of the integrations, and error codes of the TypeScript client
    *("evict_without_timeout", "table_name", "signal_timeout", "job_suspended"),
    "needs_memory",  # an argument of Script
    # variables of the client, and its setting for pytest
    *("SIMPUL_KEY", "SIMPUL_KEY_FILE", "SIMPUL_TEST_URL", "SIMPUL_URL", "SIMPUL_MOVABLE_TIME", "simpul_real"),
    *("OTEL_PROPAGATORS", "OTEL_SDK_DISABLED"),
    "SIMPUL_ONLY_WITH_FIXTURE",
    # what Django calls things, and its command
    *("cache_page", "get_or_set", "run_after", "simpul_worker", "KEY_PREFIX", "TEST_RUNNER"),
    *("ENQUEUE_ON_COMMIT", "INSTALLED_APPS", "SESSION_ENGINE", "cache_key_prefix", "delete_many", "set_many"),
    *("on_commit", "outbox_database", "outbox_keep", "outbox_schema", "task_enqueued", "get_result"),
    *("call_command", "task_started", "task_finished", "post_save", "KEY_FUNCTION", "ATOMIC_REQUESTS"),
    # what django-redis and django-environ call things
    *("delete_pattern", "expire_at", "get_redis_connection", "ignore_key_check", "iter_keys", "pexpire_at"),
    *("incr_version", "key_prefix", "replace_ttl", "CACHE_URL", "CLIENT_CLASS", "IGNORE_EXCEPTIONS"),
    "SIMPUL_WORKER_CHECK",
    "SIMPUL_WORKER_STOP_TIMEOUT",
    "SIMPUL_WORKER_CHILD",  # what a worker sets for its children
    *("after_commit", "before_commit", "begin_nested", "schema_translate_map"),  # of SQLAlchemy
    "model_construct",  # of Pydantic
    "binlog_format",  # of MySQL
    "search_path",  # of PostgreSQL
    "TYPE_CHECKING",  # of Python
    "SSL_CERT_FILE",  # of OpenSSL
    # what Celery, redis-py and boto3 call things
    *("acks_late", "autoretry_for", "retry_backoff", "max_retries", "rate_limit", "task_reject_on_worker_lost"),
    *(
        "broker_transport_options",
        "broker_use_ssl",
        "global_keyprefix",
        "redis_backend_use_ssl",
        "ca_certs",
        "on_message",
        "result_chord_expires",
        "result_expires",
        "task_acks_late",
    ),
    *("accept_content", "broker_transport", "queue_order_strategy", "revoke_expires", "round_robin"),
    *("task_publish_retry", "worker_pool_restarts", "redbeat_redis_url", "singleton_backend_url"),
    *("first_priority", "visibility_timeout", "worker_disable_prefetch", "worker_prefetch_multiplier"),
    *("blocking_timeout", "send_message", "receive_message", "delete_message", "update_state"),
    # the TypeScript client's own error codes
    *("job_cancelled", "job_failed", "job_pending", "no_answer", "not_a_node", "time_limit_exceeded"),
    *("client_closed", "step_failed", "transformer_mismatch", "worker_stopped"),
    *("id_taken", "other_task", "other_arguments", "own_id"),
    *("execute_child_workflow", "retries_allowed", "start_workflow"),  # of Temporal and DBOS
    "auth_basic",  # of nginx
    "priority_steps",  # of Kombu
    *("cached_db", "clean_savepoints", "SESSION_CACHE_ALIAS"),  # of Django
    "to_dict",  # of the models of SDKs
    "exclude_unset",  # of Pydantic
    "hide_input_in_errors",  # of Pydantic
    "kill_timeout",  # of PM2
    "config_file",  # a field of INFO
    "connected_clients",  # a field of INFO
    "total_commands_processed",  # a field of INFO
    "used_memory_lua",  # a field of INFO
    "tool_calls",  # of OpenAI
    "key_strict_fifo",  # of pg-boss
    "remove_keys",  # defined in an example of shared-redis.md
    "ignore_maxmemory",  # a function of lua/lib/memory.lua
    *("stop_grace_period", "COMPOSE_PROJECT_NAME"),  # of Compose
    "OLD_NAME",  # a shell variable in the chart's restore
    # variables of the compose file
    "COMPOSE_FILE",
    "LD_PRELOAD",
    *("DOCKER_HOST", "REDIS_APPENDFSYNC", "REDIS_MAXMEMORY", "SIMPUL_IMAGE", "SIMPUL_REDIS_IMAGE"),
}


@pytest.mark.parametrize("operation", OPERATIONS, ids=lambda one: one.path)
def test_the_section_of_an_operation_has_its_fields_and_its_errors(operation: Operation) -> None:
    section = API.section(f"POST {operation.path}")
    kinds = [*operation.requests, *INNER_TYPES.get(operation.path, ())]
    assert FIELDS_OF.findall(section) == [kind.__name__ for kind in kinds]
    own = {code for code, _ in ERROR_LINK.findall(section.partition("Errors of its own:")[2].partition("\n")[0])}
    assert own == {error.code for error in operation.errors}


def test_each_request_lists_every_field_once_as_common_or_in_its_table() -> None:
    for operation in OPERATIONS:
        for kind in operation.requests:
            below = API.text.partition(f"<!-- fields of {kind.__name__} -->\n\n")[2]
            common = []
            if below.startswith("[Common fields]"):
                line, _, below = below.partition("\n\n")
                common = re.findall(r"`(\w+)`", line)
            own = re.findall(r"^\| \[?`(\w+)`", below.partition("\n\n")[0], re.MULTILINE)
            assert sorted(common + own) == sorted(kind.__struct_encode_fields__), operation.path


def test_every_endpoint_is_described() -> None:
    for operation in OPERATIONS:
        assert f"`POST {operation.path}`" in API.text
    for one in READS:
        assert f"`GET {one.path}`" in API.text


def test_every_error_is_mentioned_in_the_api() -> None:
    assert {code for code, _ in ERROR_LINK.findall(API.text)} == set(BY_CODE)


def test_every_answer_stands_in_the_row_that_says_what_it_promises() -> None:
    successes = {
        row["answer"]: re.findall(r"(?:POST|GET) ([^\s,\]]+)", row["requests"])
        for row in table(ANSWERS.section("Successes"))
    }
    listed = [path for paths in successes.values() for path in paths]
    assert sorted(listed) == sorted([*(one.path for one in OPERATIONS), *(one.path for one in READS)]), "each once"
    promises = {row["answer"]: row["you may count on"] for row in table(ANSWERS.text.partition("\n## ")[0])}
    for operation in OPERATIONS:
        (row,) = (name for name, paths in successes.items() if operation.path in paths)
        assert ("You hold the lock until" in promises[row]) == _grants_a_lease(operation), operation.path


def _grants_a_lease(operation: Operation) -> bool:
    return any(
        {"ttl_ms"} < {"token", "tokens", "ttl_ms"}.intersection(kind.__struct_fields__) for kind in operation.replies
    )


def test_an_error_that_leaves_the_outcome_open_has_the_client_repeat_it() -> None:
    is_open = {code for code, one in BY_CODE.items() if re.search(r"\bmay (or may not|yet)\b", one.detail_template)}
    assert is_open == {code for code, one in BY_CODE.items() if one.retry == "same-id"}


def test_the_page_about_security_says_what_each_limit_is_for() -> None:
    rows = table(page("docs/operate/secure.md").section("What each limit is for"))
    explained = {name for row in rows for name in row["limit"].split(", ")}
    assert explained == {limit.name for limit in limit_counts.ALL}


def test_the_numbers_of_the_decisions_are_those_of_the_code() -> None:
    rows = table(page("docs/reference/numbers.md").section("Settings and constants"))
    assert rows
    for row in rows:
        assert _in_base_unit(row["value"]) == _number_from(row["from"]), row["number"]
    assert {row["from"] for row in rows} >= set(CLUSTER_SETTINGS), "every setting of the cluster is there"


def _in_base_unit(text: str) -> float:
    value, _, unit = text.partition(" ")
    assert unit in ("", "s"), text
    return float(value)


def _number_from(source: str) -> float:
    """A setting of the cluster or of a node, or a constant by its dotted name; milliseconds as seconds."""
    if source in CLUSTER_SETTINGS:
        value: Any = CLUSTER_SETTINGS[source].default
    elif source.startswith("simpul_server."):
        module, _, name = source.rpartition(".")
        value = getattr(import_module(module), name)
    else:
        value = next(one.default for one in SETTINGS if one.env == source)
    return float(value) / 1000 if source.lower().endswith("_ms") else float(value)


def test_the_settings_of_the_cluster_have_these_bounds() -> None:
    _, _, below = API.section("POST /cluster/settings").partition("Errors of its own")
    rows = table(below)
    shown = {row["setting"]: (row["range"], row["default"]) for row in rows}
    assert shown == {n: (f"{one.least}-{one.most}", str(one.default)) for n, one in CLUSTER_SETTINGS.items()}


def test_the_metrics_are_those_of_a_node(tmp_path: Path) -> None:
    context = assemble(config.load({"SIMPUL_DATA": str(tmp_path)}))
    context.member.writer.stop(0)  # closes the Raft file
    metrics = context.metrics
    found = {}
    for family in metrics.registry.collect():
        if family.name.startswith("simpul_"):
            labels: Any = getattr(family, "_labelnames", ())
            name = f"{family.name}_total" if family.type == "counter" else family.name
            found[name] = (family.type, ", ".join(labels))
    rows = table(page("docs/reference/metrics.md").text)
    assert {row["metric"]: (row["type"], row["labels"]) for row in rows} == found


def test_table_cells_outside_the_reference_have_at_most_35_words() -> None:
    for one in (one for one in PAGES if one.path.parent.name != "reference"):
        cells = (cell for line in one.prose.splitlines() if line.startswith("|") for cell in line.split("|"))
        assert not [cell for cell in cells if len(cell.split()) > 35], f"{one.name}: use a list or a paragraph"


def test_every_error_code_shown_exists() -> None:
    for one in PAGES:
        for code in re.findall(r'"code":"(\w+)"|/problems/(\w+)|errors\.md#(\w+)', one.text):
            assert max(code) in BY_CODE, f"{one.name}: {max(code)}"


@pytest.fixture(scope="module")
def known() -> set[str]:
    return {*_known_words(), *OTHER_WORDS}


@pytest.mark.parametrize("one", PAGES, ids=lambda one: one.name)
def test_every_name_in_backticks_exists(one: Page, known: set[str]) -> None:
    """Fields, codes, metrics and settings are spelled as they are: a reader will copy them."""
    texts = [re.sub(r"[\w/]+[./][\w./]+", "", text) for text in re.findall(r"`([^`\n]+)`", one.prose)]  # files, modules
    quoted = {word for text in texts for word in re.findall(r"[A-Za-z_]+", text)}
    lower = {word for word in quoted if re.fullmatch(r"[a-z]+(_[a-z]+)+", word)}
    upper = {word for word in quoted if re.fullmatch(r"[A-Z]+(_[A-Z]+)+", word)}
    if one.name == "docs/operate/kubernetes.md":
        templates = (ROOT / "docker/helm/simpul/templates").glob("*.*")
        known = known | {word for path in templates for word in re.findall(r"\w+", path.read_text())}
    if one.name == "tests/README.md":
        sources = (f"{path} {path.read_text(encoding='utf-8')}" for path in (ROOT / "tests").rglob("*.py"))
        known = known | {word for source in sources for word in re.findall(r"\w+", source)}
    if one.name == "docs/internals.md":  # test_core_list.py checks the functions that these sections name
        known = known | set(re.findall(r"\(`(\w+)`\)", one.section("Read the core") + one.section("Read the recovery")))
    if one.name == "docs/reference/data.md":
        lower -= {word for path in sources_dir().rglob("*.lua") for word in re.findall(r"\w+", path.read_text())}
    assert lower - known == set()
    assert not upper - known - {word.upper() for word in BY_CODE} - LIMITS - {one.env for one in SETTINGS}


def _known_words() -> Iterator[str]:
    yield from BY_CODE
    yield from CLUSTER_SETTINGS
    yield from inspect.signature(Operation).parameters
    yield from (*redis_url_options.OPTIONS, *offers.GUARDS)
    yield from (limit.name for limit in limit_counts.ALL)
    kinds = [kind for operation in OPERATIONS for kind in (*operation.requests, *operation.replies)]
    kinds += [kind for one in READS for kind in (one.request, one.reply) if issubclass(kind, msgspec.Struct)]
    _, components = msgspec.json.schema_components(kinds)
    for about in components.values():
        yield from about.get("properties", ())
    for error in BY_CODE.values():
        yield from re.findall(r"{(\w+)}", error.detail_template)
    for script in shipped().scripts.values():
        yield from (argument.name for argument in (*script.keys, *script.args))
        yield from re.findall(r"\w+", " ".join(reply.values for reply in script.replies))
    yield from (row["metric"] for row in table(page("docs/reference/metrics.md").text))
    yield from re.findall(r"\w+", page("docs/reference/client.md").text.partition("\n## Every name\n")[2])
    yield from inspect.signature(AsyncSimpul).parameters  # that section shows the blocking client
