"""Since 0.14.0, `get_or_put` stores nothing after a removal. These programs rely on what it still stores."""

from textwrap import dedent

import pytest

from tests.client.worker.program.shop import Shop, log_at_exit

POST = """
import json, os, urllib.request
def post(operation, **fields):
    body = json.dumps({"key": TOPIC, **fields}).encode()
    with urllib.request.urlopen(f"{os.environ['SIMPUL_URL']}/cache/{operation}", body) as response:
        return json.load(response)
"""
PROGRAMS = {
    "result that outlasts compute": """
        import time
        sp = Simpul(timeout=60)
        sp.get_or_put(TOPIC, lambda: time.sleep(0.1) or 1, compute=0.05)  # the lease expires in Redis
        assert sp.get(TOPIC, strong=True) == 1
    """,
    "refresh that outlasts compute and the old value": """
        sp = Simpul(timeout=60)
        def outlast_the_old_value():
            while sp.get(TOPIC, strong=True) is not None:
                pass
            return "new"
        sp.put(TOPIC, "old", ttl=0.5)
        sp.get_or_put(TOPIC, outlast_the_old_value, compute=0.05, refresh=True)
        assert sp.get(TOPIC, strong=True) == "new"
    """,
    "write during make": """
        sp = Simpul(timeout=60)
        assert sp.get_or_put(TOPIC, lambda: sp.put(TOPIC, "first") and "second", compute=60) == "first"
    """,
    "write after a removal during make": """
        sp = Simpul(timeout=60)
        def make():
            sp.invalidate(TOPIC)
            return sp.put(TOPIC, "first") and "second"
        assert sp.get_or_put(TOPIC, make, compute=60) == "first"
    """,
    "lock of the key's name during make": """
        sp = Simpul(timeout=60)
        def make():
            with sp.lock(TOPIC):
                return 1
        sp.get_or_put(TOPIC, make, compute=60)
        assert sp.get(TOPIC, strong=True) == 1
    """,
    "value for a key that another program recorded as absent": """
        sp = Simpul(timeout=60)
        post("put", negative_ttl_ms=600_000)
        assert (sp.get_or_put(TOPIC, lambda: 1, compute=60), sp.get(TOPIC, strong=True)) == (1, 1)
    """,
    "early refresh of a value that was put with a token and a version": """
        import time
        read = post("get", fill_ms=60_000)
        for _ in range(20):  # chance decides who refreshes a value early
            time.sleep(0.3)  # the computing time
            post("put", value=1, ttl_ms=300, fill_token=read["fill_token"], if_version=0)
            while "fill_token" not in (read := post("get", fill_ms=60_000)):
                pass
            if read["found"]:
                break
        assert read["found"]
    """,
    "wrapper of get_or_put that also sees Django's calls": """
        import os
        from django.conf import settings
        from simpul.django.cache import SimpulCache
        settings.configure()
        cache = SimpulCache(os.environ["SIMPUL_URL"], {"KEY_PREFIX": TOPIC, "OPTIONS": {"timeout": 60}})
        get_or_put, misses = Simpul.get_or_put, []
        def counting(sp, key, make, **options):
            return get_or_put(sp, key, lambda: misses.append(key) or make(), **options)
        Simpul.get_or_put = counting
        assert ([cache.get_or_set("page", lambda: "text") for _ in range(2)], len(misses)) == (["text"] * 2, 1)
    """,
    "counter that is reset while its constant default is stored": """
        import os
        from django.conf import settings
        from simpul.cache.writer import CacheWriter
        from simpul.django.cache import SimpulCache
        settings.configure()
        cache = SimpulCache(os.environ["SIMPUL_URL"], {"KEY_PREFIX": TOPIC, "OPTIONS": {"timeout": 60}})
        write = CacheWriter.write
        def write_after_a_reset(*args, **options):
            cache.delete("visits")
            return write(*args, **options)
        CacheWriter.write = write_after_a_reset
        assert (cache.get_or_set("visits", 0), cache.incr("visits")) == (0, 1)
    """,
}


@pytest.mark.release
@pytest.mark.parametrize("program", PROGRAMS.values(), ids=PROGRAMS)
def test_fill_is_stored_as_before(shop: Shop, program: str) -> None:
    assert log_at_exit(shop.python(POST + dedent(program), "shop.py")) == ""
