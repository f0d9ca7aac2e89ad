"""What a waiting request sleeps on."""

import asyncio


class Wakeup:
    """Wakes one task. `asyncio.Event` with `asyncio.timeout` does the same at several times the cost."""

    __slots__ = ("_asleep", "_is_set")

    def __init__(self) -> None:
        self._is_set = False
        self._asleep: asyncio.Future[None] | None = None

    @property
    def is_asleep(self) -> bool:
        return self._asleep is not None and not self._asleep.done()

    def set(self) -> None:
        """End the present wait, or else the next one."""
        self._is_set = True
        self._end_sleep()

    async def wait(self, until: float) -> bool:
        """Wait until `set` is called. Returns False if it was not by `until`, a time of the event loop."""
        if not self._is_set:
            loop = asyncio.get_running_loop()
            self._asleep, timer = loop.create_future(), loop.call_at(until, self._end_sleep)
            try:
                await self._asleep
            finally:
                timer.cancel()
        was_set, self._is_set = self._is_set, False
        return was_set

    def _end_sleep(self) -> None:
        if self._asleep is not None and not self._asleep.done():
            self._asleep.set_result(None)
