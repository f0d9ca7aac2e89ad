"""A Redis that answers every command with an error, because a script of somebody else runs for too long."""

import threading
from collections.abc import Iterator
from pathlib import Path

import pytest
import redis

from simpul_server.catalog import READS
from tests.harness.support import DEFAULT_FLAVOUR, NodeProcess, RedisServer, cluster, redis_server, wait_until


def answers_busy(server: RedisServer) -> bool:
    client = server.client()
    try:
        client.ping()
    except redis.BusyLoadingError:
        return False
    except redis.ResponseError as error:
        return str(error).startswith("BUSY")
    finally:
        client.close()
    return False


def run_for_ever(server: RedisServer) -> None:
    client = server.client()
    with pytest.raises(redis.ResponseError):
        client.eval("while true do end", 0)
    client.close()


@pytest.fixture(scope="module")
def blocked_node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    folder: Path = tmp_path_factory.mktemp("busy")
    with (
        redis_server(folder / "redis", DEFAULT_FLAVOUR, "--busy-reply-threshold", "50") as server,
        cluster(folder, server.url, nodes=1) as (node,),
    ):
        script = threading.Thread(target=run_for_ever, args=(server,))
        script.start()
        try:
            wait_until(lambda: answers_busy(server), "the script to be too long")
            yield node
        finally:
            client = server.client()
            client.script_kill()
            client.close()
            script.join()


@pytest.mark.release
@pytest.mark.parametrize("path", [page.path for page in READS if page.path != "/events"])
def test_a_page_says_what_is_wrong_when_redis_answers_with_errors(blocked_node: NodeProcess, path: str) -> None:
    answer = blocked_node.get(path.replace("{", "").replace("}", ""))
    assert answer.status in (200, 404, 503)
    assert answer.status != 503 or answer.json["retry"] == "later"
