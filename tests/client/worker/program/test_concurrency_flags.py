"""`--processes` and `--concurrency` override the `concurrency` of functions, and say so."""

import pytest

from tests.client.worker.program.shop import log_at_exit

PROGRAM = """
sp = Simpul()
sp.task(TOPIC, name="export", concurrency=1)(lambda: None)
sp.task(TOPIC, name="mail", concurrency=2)(lambda: None)
sp.task(TOPIC, name="ping")(lambda: None)
sp.topic(TOPIC + "-events").worker(concurrency=1)(lambda message: None)
"""


@pytest.mark.slow
@pytest.mark.parametrize("flag", ["--concurrency", pytest.param("--processes", marks=pytest.mark.release)])
def test_flag_that_overrides_an_explicit_concurrency_logs_an_info_line(shop, flag):
    log = log_at_exit(shop.start(PROGRAM, f"--burst {flag} 2"))
    assert f"INFO simpul: {shop.topic.name}: export has concurrency=1, but {flag} 2" in log
    assert f"INFO simpul: {shop.topic.name}-events: the worker has concurrency=1, but {flag} 2" in log
    assert log.count("has concurrency=") == 2
