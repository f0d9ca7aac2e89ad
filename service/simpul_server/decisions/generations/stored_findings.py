"""Distinguishes a fence that was never installed from one that Redis has lost.

A leader may lose its term between committing a generation and installing its fence. So before the proposal it stores
in each partition which fence it found there. The installation deletes that finding, and so does a loss of the data. A
partition that still matches its finding has therefore lost nothing since.

This decides only what is reported. The generation rises and holds are restored in either case.
"""

import asyncio
from collections.abc import Mapping

import hiredis

from simpul_server.decisions.node.fence_scripts import RECORD_FINDING, FenceScripts
from simpul_server.decisions.replicated.state import Generation
from simpul_server.error_registry import StoreUnsettled
from simpul_server.keys import Partition
from simpul_server.store.connection.error_replies import refusal
from simpul_server.store.connection.link import Link
from simpul_server.store.fence_format import closed_fence

FoundGenerations = Mapping[Partition, int]
"""The generation of each partition's fence; 0 if the fence or a counter is missing."""


def _field(generation: int, found: int, is_loss_certain: bool) -> str:
    """Another leader may commit the same number without having seen the loss. Its generation must not match."""
    return f"{generation} {found} {is_loss_certain:d}"


async def store(
    scripts: FenceScripts, link: Link, found: FoundGenerations, generation: int, *, is_loss_certain: bool
) -> bool:
    """Returns False if a partition was skipped because its slot is migrating. Raises the other errors of the call."""

    async def store_one(partition: Partition) -> bool:
        finding = _field(generation, found[partition], is_loss_certain)
        try:
            await scripts.run(link, RECORD_FINDING, partition, closed_fence(generation), finding=finding)
        except StoreUnsettled:
            return False
        return True

    return all(await asyncio.gather(*map(store_one, found)))


async def matching(link: Link, found: FoundGenerations, current: Generation) -> set[Partition]:
    """The partitions that match the findings stored for the current generation. Raises the store's errors."""
    replies = await link.execute_all(
        ("HEXISTS", p.findings, _field(current.number, generation, current.is_loss_certain))
        for p, generation in found.items()
    )
    for reply in replies:
        if isinstance(reply, hiredis.ReplyError):
            raise refusal(str(reply), link.address)
    return {partition for partition, exists in zip(found, replies, strict=True) if exists}
