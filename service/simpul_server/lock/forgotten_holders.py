"""For how long locks may have holders that Redis forgot.

After a loss of data, a lock that Redis does not know may still have a holder, until the quarantine ends. Callers that
inspect locks must not treat it as free.
"""

import asyncio

from simpul_server.decisions.status.inspection import read_partitions
from simpul_server.store.topology.primaries import Primaries


async def forgotten_for_ms(primaries: Primaries) -> int:
    """The remaining time of the longest quarantine, in milliseconds; 0 if there is none. Raises store
    errors."""
    found = await asyncio.gather(*(read_partitions(primaries, link) for link in primaries.links))
    return max((0, *(partition.quarantine_left_ms for partitions in found for partition in partitions.values())))
