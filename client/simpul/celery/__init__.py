"""Simpul as the broker and the result backend of Celery. Importing this module registers `simpul://` for both.

The path of one task:

1. `channel` gets kombu's message, and `bindings` chooses its topics. `envelope` packs it, and turns an ETA into a
   delay.
2. In the worker, a `fetcher` for each queue long-polls for as many messages as `prefetch` allows.
3. `receiver` unpacks each message. It postpones a task that is not due yet, unless `revocations` has it. A message that
   is not in kombu's format becomes a dead letter. `inbox` passes the others to Celery.
4. `deliveries` extends and settles the message in a thread, so an outage does not block the worker's event loop.
5. `backend` stores the result. `chord` lets only one caller start the body of a chord.
"""

try:
    from simpul.celery.registration import register
except ModuleNotFoundError as error:
    raise ModuleNotFoundError(
        f"simpul.celery needs Celery, and {error.name} is not installed. Install the client with its extra `celery`.",
        name=error.name,
    ) from error

register()
