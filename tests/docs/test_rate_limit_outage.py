"""The guides' recipes that serve requests during an outage: an outage lifts the limit, and a mistake does not."""

import signal
import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import NamedTuple

import pytest
from simpul.cache.fail_open import TIMEOUT_S

from simpul_server.access.credential import Credential
from tests.django.throttled_api import throttled_api
from tests.harness.clients.line_program import line_program
from tests.harness.manual_pages import page
from tests.harness.network.scripted_server import ScriptedServer, response
from tests.harness.redis.memory_levels import ballasted_node, filled_to
from tests.harness.support import (
    DEADLINE_S,
    NodeProcess,
    RedisServer,
    redis_server,
    shared_cluster,
    wait_until,
)
from tests.typescript import package

pytestmark = pytest.mark.slow

WARNING = "Rate limits with fail"
PYTHON_MAIN = """
import json, sys
for line in sys.stdin:
    try:
        outcome = "allowed" if is_allowed(json.loads(line)) else "refused"
    except Exception as error:
        outcome = getattr(error, "code", type(error).__name__)
    print(json.dumps(outcome), flush=True)
"""
TYPESCRIPT_IMPORTS = """
import failOpen from "./node_modules/simpul/dist/cache/fail-open.js";
import { Simpul } from "./node_modules/simpul/dist/index.js";
"""
TYPESCRIPT_MAIN = """
import { createInterface } from "node:readline";
for await (const line of createInterface({ input: process.stdin })) {
  const outcome = await isAllowed(JSON.parse(line)).then(
    (allowed) => (allowed ? "allowed" : "refused"),
    (error) => error.code ?? error.name,
  );
  console.log(JSON.stringify(outcome));
}
"""


class Limit(NamedTuple):
    """What a test changes in a recipe. A test that counts exactly needs a long timeout."""

    limit: float = 2
    per_s: float = 3600
    cost: float = 1
    timeout_s: float = TIMEOUT_S


class Service(NamedTuple):
    serve: Callable[[str], str]
    """Takes a user, and returns "allowed", "refused" or the code of an error."""
    log: Path

    def wait_until_refused(self, user: str) -> None:
        wait_until(lambda: self.serve(user) == "refused", f"a refusal of {user}")

    def assert_lifts_limit(self, user: str) -> None:
        assert [self.serve(user) for _ in range(3)] == ["allowed"] * 3
        assert WARNING in self.log.read_text()


Recipe = Callable[..., AbstractContextManager[Service]]


def recipe_of(page_name: str, last_statement: str, replacements: dict[str, str]) -> str:
    (text,) = (block.text for block in page(page_name).blocks if last_statement in block.text)
    for old, new in {last_statement: "", **replacements}.items():
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    return text


@contextmanager
def python(folder: Path, limit: Limit, **variables: str) -> Iterator[Service]:
    replacements = {
        "limit=100, per=60": f"limit={limit.limit}, per={limit.per_s}, cost={limit.cost}",
        "sp = Simpul()": f"from simpul.cache import fail_open\nfail_open.TIMEOUT_S = {limit.timeout_s}\nsp = Simpul()",
    }
    recipe = recipe_of("docs/guide/rate-limits.md", 'print(is_allowed("ada"))', replacements)
    with line_program([sys.executable, "-c", recipe + PYTHON_MAIN], folder, **variables) as program:
        yield Service(program.send, program.log)


@contextmanager
def typescript(folder: Path, limit: Limit, **variables: str) -> Iterator[Service]:
    replacements = {
        "limit: 100, perMs: 60_000": f"limit: {limit.limit}, perMs: {limit.per_s * 1000}, cost: {limit.cost}",
        'import { Simpul } from "simpul";': TYPESCRIPT_IMPORTS + f"failOpen.TIMEOUT_MS = {limit.timeout_s * 1000};",
    }
    recipe = recipe_of("docs/guide/typescript.md", 'console.log(await isAllowed("bob"));', replacements)
    (folder / "main.ts").write_text(recipe + TYPESCRIPT_MAIN)
    (folder / "node_modules").mkdir()
    (folder / "node_modules/simpul").symlink_to(package.built())
    package.run(package.SOURCES / "node_modules/.bin/esbuild", "main.ts", "--outfile=main.mjs", cwd=folder)
    with line_program(["node", "main.mjs"], folder, **variables) as program:
        yield Service(program.send, program.log)


@contextmanager
def django(folder: Path, limit: Limit, **variables: str) -> Iterator[Service]:
    period = {60: "minute", 3600: "hour"}[limit.per_s]
    with throttled_api(folder / "api", {"user": f"{limit.limit}/{period}"}, limit.timeout_s, **variables) as api:

        def serve(user: str) -> str:
            result = api.get(user=user)
            return result["error"] or {200: "allowed", 429: "refused"}[result["status"]]

        yield Service(serve, api.program.log)


each_client = pytest.mark.parametrize("recipe", [python, typescript])
each_recipe = pytest.mark.parametrize("recipe", [python, typescript, django])


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    folder = tmp_path_factory.mktemp("node")
    with redis_server(folder / "redis") as redis, shared_cluster(folder, redis.url, nodes=1) as (started,):
        yield started


@each_client
def test_working_cluster_limits_each_user(recipe: Recipe, node: NodeProcess, tmp_path: Path) -> None:
    with recipe(tmp_path, Limit(timeout_s=DEADLINE_S), SIMPUL_URL=node.url) as service:
        for user in ("ada", "x" * 5000, "山田\r\n\0", "\ud800"):
            outcomes = [service.serve(f"{user}:{recipe.__name__}") for _ in range(3)]
            assert outcomes == ["allowed", "allowed", "refused"], ascii(user)
        assert WARNING not in service.log.read_text()


@pytest.mark.first_cases(6)
@each_client
@pytest.mark.parametrize(
    "mistake",
    [{"limit": 0}, {"limit": 5 / 2}, {"cost": 3}, {"cost": -1}, {"limit": 10**10}, {"per_s": 0}, {"per_s": 32 * 86400}],
    ids=str,
)
def test_invalid_argument_raises(recipe: Recipe, mistake: dict[str, float], node: NodeProcess, tmp_path: Path) -> None:
    with recipe(tmp_path, Limit(**mistake, timeout_s=DEADLINE_S), SIMPUL_URL=node.url) as service:
        assert service.serve("ada") in ("field_invalid", "TypeError")  # TypeScript checks some itself


@pytest.mark.each_value
@each_recipe
@pytest.mark.parametrize("code", ["key_unknown", "scope_missing"])
def test_wrong_api_key_raises(recipe: Recipe, code: str, node: NodeProcess, tmp_path: Path) -> None:
    key = Credential.make()
    if code == "scope_missing":
        node.ok("/access/create-key", digest=key.digest.hex(), name=key.key_id, allow=["cache:read:"])
    with recipe(tmp_path, Limit(timeout_s=DEADLINE_S), SIMPUL_URL=node.url, SIMPUL_KEY=str(key)) as service:
        assert service.serve("ada") == code


@contextmanager
def node_down(node: NodeProcess, _: RedisServer) -> Iterator[None]:
    node.stop()
    yield
    node.start()


@contextmanager
def node_frozen(node: NodeProcess, _: RedisServer) -> Iterator[None]:
    node.signal(signal.SIGSTOP)
    yield
    node.signal(signal.SIGCONT)


@contextmanager
def redis_down(_: NodeProcess, server: RedisServer) -> Iterator[None]:
    server.kill()
    yield
    server.start()


@contextmanager
def redis_frozen(_: NodeProcess, server: RedisServer) -> Iterator[None]:
    server.pause()
    yield
    server.resume()


@pytest.mark.each_value
@each_recipe
@pytest.mark.parametrize(
    "outage", [node_down, node_frozen, redis_down, pytest.param(redis_frozen, marks=pytest.mark.release)]
)
def test_outage_lifts_the_limit_until_it_ends(
    recipe: Recipe, outage: Callable[..., AbstractContextManager[None]], server: RedisServer, tmp_path: Path
) -> None:
    with (
        shared_cluster(tmp_path, server.url, nodes=1) as (node,),
        recipe(tmp_path, Limit(), SIMPUL_URL=node.url) as service,
    ):
        service.wait_until_refused("ada")
        with outage(node, server):
            service.assert_lifts_limit("ada")
        service.wait_until_refused("bob")


@pytest.mark.each_value
@each_recipe
@pytest.mark.parametrize(
    "status",
    ["502 Bad Gateway", "503 Service Unavailable", "200 Maintenance", "404 Not Found", "429 Too Many Requests"],
)
def test_error_page_of_a_proxy_lifts_the_limit(recipe: Recipe, status: str, tmp_path: Path) -> None:
    error_page = response(f"<html><h1>{status}</h1></html>".encode(), "Content-Type: text/html", status=status)
    with ScriptedServer(lambda _: error_page) as proxy, recipe(tmp_path, Limit(), SIMPUL_URL=proxy.url) as service:
        assert service.serve("first") == "allowed"
        service.assert_lifts_limit("later-user")


@pytest.mark.release
@each_recipe
def test_nearly_full_redis_lifts_a_long_window_only_for_new_keys(
    recipe: Recipe, server: RedisServer, tmp_path: Path
) -> None:
    (other_folder := tmp_path / "per-minute").mkdir()
    with (
        ballasted_node(tmp_path, server) as node,
        recipe(tmp_path, Limit(per_s=3600), SIMPUL_URL=node.url) as per_hour,
        recipe(other_folder, Limit(per_s=60), SIMPUL_URL=node.url) as per_minute,
    ):
        per_hour.wait_until_refused("known")
        with filled_to(server, node, 87):
            per_hour.assert_lifts_limit("new")
            per_hour.wait_until_refused("known")
            per_minute.wait_until_refused("new")
