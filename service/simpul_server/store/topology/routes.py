"""A table with the link of each partition, for the hot path, and the rules by which it changes.

When a partition moves, its calls go to the new primary only after that one is connected. Until then, the old primary
replies MOVED, and the call waits for the move instead of failing. A link is closed when no partition needs it any more
and its last call has its reply.
"""

import asyncio
import logging
from collections.abc import Callable, Mapping
from functools import partial
from itertools import islice

from simpul_server.errors import SimpulError
from simpul_server.keys import Partition
from simpul_server.runtime import background
from simpul_server.store.connection.link import Link

log = logging.getLogger("simpul.store")

IMPORT_LINK_KEEP_S = 5.0
"""How long an unused link stays open if its primary owns no partition, but is importing one."""


class Routes:
    def __init__(
        self, partitions: tuple[Partition, ...], placeholder: Link, create_link: Callable[[str], Link]
    ) -> None:
        """`placeholder` is the link of a partition without a known primary; it is never started. `create_link`
        creates the others.
        """
        self.partitions = partitions
        self.table: list[Link] = [placeholder] * len(partitions)
        """The links by the number of the partition. It is always the same list object, so that the hot path can keep
        it."""
        self.links: tuple[Link, ...] = ()
        self._placeholder = placeholder
        self._create_link = create_link
        self._owners: list[Link] = list(self.table)
        self._by_address: dict[str, Link] = {}
        self._importers: dict[Link, float] = {}
        """The links that ASK redirections have led to, with the time of their last use."""
        self._retiring: set[asyncio.Task[None]] = set()
        self._callbacks: list[Callable[[], None]] = []
        self._notified_topology: object = None
        self._changed = asyncio.Event()
        self._is_started = False
        self.connects_of_gone_links = 0

    def on_change(self, callback: Callable[[], None]) -> None:
        self._callbacks.append(callback)

    async def changed(self) -> None:
        """Wait until a link is connected or disconnected, or the table changes."""
        await self._changed.wait()

    def owner_of(self, partition: Partition) -> Link:
        """The owner of the partition, even before it carries traffic."""
        return self._owners[partition.number]

    def partitions_of(self, link: Link) -> tuple[Partition, ...]:
        return tuple(partition for partition in self.partitions if self._owners[partition.number] is link)

    def has_link_to(self, address: str) -> bool:
        return address in self._by_address

    def link_to_importer(self, address: str) -> Link:
        """The link to a primary that is importing a slot, and may not own any partition yet."""
        link = self._link_at(address)
        self._importers[link] = asyncio.get_running_loop().time()
        self.update_table()
        return link

    def assign(self, addresses: Mapping[int, str | None]) -> None:
        """Assign partitions, given by number, to the primaries at these addresses, or to none."""
        for number, address in addresses.items():
            self._owners[number] = self._placeholder if address is None else self._link_at(address)
        self.update_table()

    def update_table(self) -> None:
        """Update the table and the links. Call this whenever a link was connected or disconnected."""
        for number, owner in enumerate(self._owners):
            if owner.is_up or not self.table[number].is_up:
                self.table[number] = owner
        self._close_unused()
        self.links = tuple(self._by_address.values())
        self._changed.set()
        self._changed = asyncio.Event()
        topology = (*((link, link.address) for link in self.links), *self._owners)
        if topology != self._notified_topology:
            self._notified_topology = topology
            for callback in self._callbacks:
                callback()

    def set_unassigned_reason(self, reason: str) -> None:
        """Set the reason why partitions have no primary. Refused calls get it."""
        self._placeholder.set_unavailable(reason)

    def start(self) -> None:
        self._is_started = True
        for link in self.links:
            link.start()

    async def stop(self) -> None:
        self._is_started = False
        retiring = list(self._retiring)
        for task in retiring:
            task.cancel()
        await asyncio.gather(*retiring, return_exceptions=True)
        for link in self._by_address.values():
            await link.stop()

    def _link_at(self, address: str) -> Link:
        link = self._by_address.get(address)
        if link is None:
            link = self._by_address[address] = self._create_link(address)
            link.barrier_keys = partial(self._barrier_keys, link)
            if self._is_started:
                link.start()
        return link

    def _barrier_keys(self, link: Link) -> list[bytes]:
        """Two are enough, because slots move one after the other."""
        return list(islice((p.barrier for p in self.partitions if self._owners[p.number] is link), 2))

    def _close_unused(self) -> None:
        needed = {*self._owners, *self.table}
        if self._importers:
            oldest = asyncio.get_running_loop().time() - IMPORT_LINK_KEEP_S
            self._importers = {link: used_at for link, used_at in self._importers.items() if used_at > oldest}
            needed.update(self._importers)
        for address, link in list(self._by_address.items()):
            if link not in needed:
                del self._by_address[address]
                if self._is_started:
                    task = background.finite(self._retire(link), f"closing the link to {address}")
                    self._retiring.add(task)
                    task.add_done_callback(self._retiring.discard)

    async def _retire(self, link: Link) -> None:
        try:
            await link.wait_for_replies()
        except SimpulError as error:
            log.debug("the link to %s ended before it was closed: %s", link.address, error)
        finally:
            self.connects_of_gone_links += link.connects
            await link.stop()
