import asyncio
import builtins
import os

import django
from django.db import connection
from simpul import Retry, StepFailed, current_job
from simpul.django.tasks import task_call

if django.VERSION >= (6,):
    from django.tasks import task
else:
    from django_tasks import task

ran = []


@task
async def note(value):
    ran.append(value)
    return value


@task(takes_context=True)
def fail(context):
    if context.attempt == 1:
        raise Retry(0)
    raise LookupError("no such order")


@task(takes_context=True)
def fail_in_group(context):
    raise ExceptionGroup("tasks", [Retry(0) if context.attempt == 1 else LookupError("no such order")])


@task
async def pay_beside_a_failing_step():
    async def decline():
        await has_begun.wait()
        has_failed.set()
        raise LookupError("no such address")

    async def pay():
        has_begun.set()
        await has_failed.wait()
        for _ in range(100):  # until the task's function has ended
            await asyncio.sleep(0)

    has_begun, has_failed, job = asyncio.Event(), asyncio.Event(), current_job()
    await asyncio.gather(job.astep("address", decline), job.astep("pay", pay))


@task
async def collect():
    job = current_job()
    items = [await job.areceive("item"), await job.areceive("item")]
    try:
        await job.retrying(1, timeout=0.001).astep("ship", asyncio.Event().wait)
    except StepFailed as failure:
        return [*items, failure.error_type]


@task
def await_payment():
    ran.append(current_job().wait_for("paid"))


@task
def record(value):
    ran.append(value)
    return value


@task
async def fail_after_children():
    job = current_job()
    await job.aon_failure("undo", task_call(record, "undone"))
    numbers = await job.achildren("numbers", [task_call(record, number) for number in (1, 2)])
    await job.retrying(attempts=2).astep("parse", int, str(numbers))


@task
def die_once(mark):
    if not os.path.exists(mark):
        os.mkdir(mark)
        os._exit(1)


@task
def connect():
    """Returns whether the task before has left its connection open."""
    was_open = connection.connection is not None
    connection.ensure_connection()
    return was_open


@task
def preparation():
    return getattr(builtins, "PREPARED", None)
