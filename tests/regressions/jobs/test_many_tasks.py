"""The cost of defining a task does not grow with the number of tasks on its topic."""

import pytest

from tests.client.worker.program.shop import log_at_exit

pytestmark = pytest.mark.slow

PROGRAM = """
import sys

sp = Simpul()
shared = sp.topic(TOPIC, visibility=60)

def define(numbers):
    lines = 0

    def count(frame, event, argument):
        nonlocal lines
        lines += event == "line"
        return count

    sys.settrace(count)
    for number in numbers:
        sp.task(SOURCE, name=f"task{number}")(lambda: None)
    sys.settrace(None)
    return lines

define([-1])  # the first task imports modules
note(define(range(500)))
note(define(range(500, 1000)))
"""

SOURCES = {
    "name": "TOPIC",
    "shared object": "shared",
    "different settings": "sp.topic(TOPIC, **({'visibility': 60} if number % 2 else {'max_deliveries': 3}))",
}


@pytest.mark.parametrize("source", SOURCES)
def test_later_tasks_of_a_topic_execute_no_more_lines_than_the_first(shop, source):
    assert log_at_exit(shop.python(PROGRAM.replace("SOURCE", SOURCES[source]), "shop.py")) == ""
    first_half, second_half = map(int, shop.ledger())
    assert second_half <= first_half * 1.1
