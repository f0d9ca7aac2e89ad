"""Many Python clients in one program, under the orders of test_rolling_restart.py. Its argument is their kind."""

import asyncio
import json
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

from simpul import AsyncSimpul, Simpul
from simpul.aio import base_client as async_client
from simpul.blocking import base_client as blocking_client
from simpul.transport import retry_policy
from simpul.transport.call import read

from tests.typescript.driver_setup import advance, report

PATIENT_S = 60.0
HEALTH = read("/health")
IS_ASYNC = sys.argv[1] == "async"
clients = []
runner = asyncio.Runner()


def create(count, urls):
    clients.extend((AsyncSimpul if IS_ASYNC else Simpul)(urls, timeout=PATIENT_S) for _ in range(count))


def set_response_timeout(ms):
    retry_policy.RESPONSE_TIMEOUT_S = ms / 1000


def call_in_threads():
    with ThreadPoolExecutor(len(clients)) as threads:
        replies = list(threads.map(lambda client: client._call(HEALTH), clients))
    for thread in threading.enumerate():
        if thread.name == "simpul-nodes":
            thread.join()
    return replies


async def call_in_tasks():
    replies = await asyncio.gather(*(client._call(HEALTH) for client in clients))
    await asyncio.gather(*(task for task in asyncio.all_tasks() if task.get_name() == "simpul nodes"))
    return replies


def call():
    """The node that has served each client. It returns after the refreshes that the calls have started."""
    replies = runner.run(call_in_tasks()) if IS_ASYNC else call_in_threads()
    return [json.loads(reply.body)["node"] for reply in replies]


ORDERS = {"create": create, "response timeout": set_response_timeout, "advance": advance, "call": call}

retry_policy.RESPONSE_TIMEOUT_S = retry_policy._CONNECT_S = PATIENT_S
async_client.REFRESH_TIMEOUT_S = blocking_client.REFRESH_TIMEOUT_S = PATIENT_S
for order, *arguments in map(json.loads, sys.stdin):
    report(order, ORDERS[order](*arguments))
