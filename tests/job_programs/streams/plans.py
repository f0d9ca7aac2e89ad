"""The plan of a job, as the JSON argument of the task `talk`.

A worker gets SIMPUL_URL, TOPIC and WORKER, its number. It leaves the topic's settings alone, has a visibility timeout
of 3 s, and runs 8 jobs at a time. The job does this:

1. It emits "run " outside of steps.
2. It runs each step of the plan, with `attempts` and without a backoff, or as a plain step if that is null. A step with
   `timeout` has one of 1 s. It catches the final failure of a step, and the error of a plain step that `is_caught`.
   If the step `sleeps_after`, the job then sleeps for 10 ms.
3. It returns {"texts": …}: by name, the text of each step that has returned, inner ones included.

Each call of a step's function increments the cache key `<job id>:<step name>`, which gives the number of the call. It
emits `tokens` values "<call>.<position> ", 20 ms apart, and runs its `inner` step, if any. Then it ends as
`endings[call - 1]` says. Later calls return. The result of a step is its own and its inner step's text, by name.

| ending | the function |
|---|---|
| error | raises |
| timeout | leaves behind a task or thread that emits "late " 20 times, 20 ms apart, and outlasts the timeout |
| kill, freeze | emits "!<ending> <WORKER> ", and then up to 500 more tokens. The reader sends the signal |
"""

import random
from typing import Any

Step = dict[str, Any]


def generate(rng: random.Random, fault: str | None) -> list[Step]:
    """With a `fault`, one step asks for that in its first call."""
    steps = [_step(rng, f"step {number}") for number in range(rng.randint(2, 4))]
    if fault:
        rng.choice(steps).update(endings=[fault], timeout=False, tokens=8)
    return steps


def stored_name(name: str) -> str:
    """The name that a step has in the journal and in the stream."""
    outer = name.removeprefix("inside ")
    return name if outer == name else f"{outer} > {name}"


def _step(rng: random.Random, name: str, *, is_inner: bool = False) -> Step:
    attempts = 5 if is_inner else rng.choice([None, 2, 3, 3])
    endings = [rng.choice(["error", "timeout"] if attempts else ["error"]) for _ in range(rng.choice([0, 1, 1, 2]))]
    # A stored inner step keeps its text, so the step around it must succeed in the end, or the result would lack it.
    has_inner = not is_inner and len(endings) < (attempts or 0) and "timeout" not in endings and rng.random() < 0.5
    return {
        "name": name,
        "attempts": attempts,
        "timeout": "timeout" in endings,
        "is_caught": rng.random() < 0.5,
        "sleeps_after": not is_inner and rng.random() < 0.3,
        "tokens": rng.randint(0, 8),
        "endings": endings,
        "inner": _step(rng, f"inside {name}", is_inner=True) if has_inner else None,
    }
