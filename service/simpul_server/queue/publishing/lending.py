"""Lets the cleanup of a durable job publish to a full topic.

A job that waits for a descendant's cleanup still counts towards its topic's `max_length`. If the cleanup must publish
to that same full topic, neither could finish. So the waiting job, the *lender*, lends its share of the limit.
"""

from collections.abc import Mapping
from typing import Protocol

from msgspec import UNSET, UnsetType

from simpul_server.queue.steps.saga_waits import SagaWaits, address_from_fields


class PublisherFields(Protocol):
    """The fields with which a publish request names its topic, and the job that publishes."""

    topic: str
    publisher_topic: str | UnsetType
    publisher_id: str | UnsetType


def is_requested(request: PublisherFields) -> bool:
    """Whether the request names the job that publishes, as clients do when they retry after `topic_full`."""
    return request.publisher_topic is not UNSET or request.publisher_id is not UNSET


async def lender_argument(sagas: SagaWaits, request: PublisherFields) -> dict[str, bytes]:
    """Return the script argument `lender`, or no argument if no job can lend. Raises FieldMissing and FieldInvalid."""
    publisher = address_from_fields("publisher", request.publisher_topic, request.publisher_id)
    lender = sagas.lender_in(request.topic, await sagas.nearest_cleanup(publisher))
    return {"lender": lender.encode()} if lender else {}


def needs_fan_out_script(arguments: Mapping[str, object]) -> bool:
    """Whether a publish has a lender, and so must call queue.fan_out even if its topic has no subscriptions.

    queue.publish does not take the argument, because one more would slow every publish down.
    """
    return "lender" in arguments
