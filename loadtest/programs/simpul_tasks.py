"""An empty task. `simpul worker` calls `client`, which finds the node in SIMPUL_URL."""

from simpul import Simpul, Task


def empty(number: int) -> int:
    return number


def task_of(sp: Simpul) -> Task[[int], int]:
    return sp.task("jobs", keep=3600)(empty)


def client() -> Simpul:
    sp = Simpul()
    task_of(sp)
    return sp
