"""The speed of a worker's function, which decides how many messages are fetched in advance."""

_PACE_S = 0.2


class Pace:
    """How fast the function is, over its last _PACE_S seconds of work. An average over some calls would jump whenever
    the system pauses one of many quick calls.
    """

    def __init__(self) -> None:
        self.per_s = 0.0
        """Calls a second, one after the other; 0 until one has ended."""
        self._window_s = 0.0
        """How many seconds of work `per_s` covers."""

    def add(self, took_s: float) -> None:
        took_s = took_s or 1e-6  # a coarse clock may measure 0
        earlier_s = _PACE_S - took_s  # how much of the earlier work stays in the window
        if earlier_s < 0:
            earlier_s = 0.0
        elif earlier_s > self._window_s:
            earlier_s = self._window_s
        self._window_s = earlier_s + took_s
        self.per_s = (self.per_s * earlier_s + 1) / self._window_s
