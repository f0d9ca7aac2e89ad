"""The speed of a worker's function, which decides how many messages are fetched in advance."""

_PACE_S = 0.2


class Pace:
    """How fast the function is, over its last _PACE_S seconds of work. An average over some calls would jump whenever
    the system pauses one of many quick calls.
    """

    def __init__(self) -> None:
        self.per_s = 0.0
        """Calls a second, one after the other; 0 until one has ended."""
        self._known_s = 0.0

    def add(self, took_s: float) -> None:
        took_s = took_s or 1e-6  # a coarse clock may measure 0
        before_s = _PACE_S - took_s
        if not 0 <= before_s <= self._known_s:
            before_s = 0.0 if before_s < 0 else self._known_s
        self._known_s = before_s + took_s
        self.per_s = (self.per_s * before_s + 1) / self._known_s
