"""Empty tasks, with and without steps. `simpul worker` calls `client`, which finds the node in SIMPUL_URL."""

from simpul import Simpul, Task, current_job

STEPS = 10


def empty(number: int) -> int:
    return number


def task_of(sp: Simpul) -> Task[[int], int]:
    return sp.task("jobs", keep=3600)(empty)


def with_steps(number: int) -> int:
    job = current_job()
    for step in range(STEPS):
        number = job.step(f"step-{step}", empty, number)
    return number


def durable_task_of(sp: Simpul) -> Task[[int], int]:
    return sp.task("jobs", keep=3600)(with_steps)


def client() -> Simpul:
    sp = Simpul()
    task_of(sp)
    durable_task_of(sp)
    return sp
