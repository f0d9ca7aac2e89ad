"""An old process of a rolling deploy must not leave a busy topic with a limit that no later process can raise."""

import pytest

from tests.client.worker.program.shop import log_at_exit

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("stale", [1, None])
def test_program_that_declares_a_single_slot_does_not_throttle_a_busy_topic_for_good(shop, stale):
    shop.topic.configure(key_concurrency=4)
    shop.topic.publish_many(range(9), key="acme")
    for declared in (stale, 4):
        log_at_exit(shop.python(f"Simpul().topic(TOPIC, key_concurrency={declared}).publish(1)", "shop.py"))
    assert shop.topic.status().settings["key_concurrency"] == 4
