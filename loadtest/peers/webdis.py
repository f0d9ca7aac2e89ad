"""webdis, an HTTP gateway to Redis, with the two threads that Debian gives it."""

import json

from loadtest.bodies import DATA
from loadtest.load import wrk
from loadtest.peers import Works
from loadtest.stage import BenchError, Stage, program
from tests.harness.support import call, free_port, wait_until


def start(stage: Stage) -> Works:
    path = program("webdis")
    redis, port, folder = stage.redis(), free_port(), stage.folder()
    addresses = {"redis_host": "127.0.0.1", "redis_port": redis.port, "http_host": "127.0.0.1", "http_port": port}
    settings = {**addresses, "threads": 2, "daemonize": False, "verbosity": 0, "logfile": str(folder / "log")}
    (folder / "webdis.json").write_text(json.dumps(settings))
    stage.serve(port, path, str(folder / "webdis.json"))
    url, value = f"http://127.0.0.1:{port}", json.dumps(DATA)
    redis.kept_client().set("hot", value)
    wait_until(lambda: call(f"{url}/GET/hot").status == 200, "webdis to reach Redis")
    if call(f"{url}/GET/hot").json != {"GET": value}:
        raise BenchError("webdis does not answer with the value")
    return {"get": lambda _: wrk(url, "fixed", "GET", "/GET/hot").per_s}
