"""The schedule checker: a schedule publishes each of its ticks, whichever node owns the partition.

`schedule` has the values name, every_ms and `next_ms`, the first announced ticks. A tick's message has the id
`name@tick`. The queue checkers find duplicate ticks. This checker applies only to schedules that catch up on all missed
ticks.
"""

from tests.chaos.checkers.excuses import before_first
from tests.chaos.checkers.messages import Topic, topics
from tests.chaos.history import Event, History, Violation, conflict, losses


def every_tick_comes(history: History) -> list[Violation]:
    """Check that no tick is missing before the last delivered one, and that none is extra.

    A data loss may take any tick that is not yet delivered, and ends the check of extra ticks.
    """
    found = [
        violation
        for topic in topics(history)
        for said in topic.of("schedule")
        if said.outcome == "ok"
        for violation in _check(topic, said)
    ]
    if lost := losses(history):
        return before_first(lost, (violation for violation in found if violation.rule != "tick missing"))
    return found


def _check(topic: Topic, said: Event) -> list[Violation]:
    name, every_ms, first = str(said.values["name"]), int(said.values["every_ms"]), int(said.values["next_ms"][0])
    came = {
        int(one.id.rpartition("@")[2]): one.deliveries[0].event
        for one in topic.messages.values()
        if one.deliveries and one.id.rpartition("@")[0] == name
    }
    planned = range(first, max(came, default=0) + 1, every_ms)
    found = []
    for tick in sorted(set(planned) - set(came)):
        later = came[min(other for other in came if other > tick)]
        found.append(
            conflict("tick missing", f"{topic.name}: {name}@{tick} never came, and a later one did", said, later)
        )
    for tick in sorted(set(came) - set(planned)):
        found.append(conflict("tick out of nowhere", f"{topic.name}: {name} has no tick at {tick}", said, came[tick]))
    return found
