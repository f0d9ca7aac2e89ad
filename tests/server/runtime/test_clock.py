"""The clock of leases."""

import sys
import time

from simpul_server.runtime import clock


def test_it_goes_on_while_the_machine_is_suspended_where_the_system_has_such_a_clock() -> None:
    if not hasattr(time, "CLOCK_BOOTTIME"):
        assert clock.COUNTS_FROM_BOOT is (sys.platform == "darwin")
        return
    assert clock.COUNTS_FROM_BOOT
    before = time.clock_gettime(time.CLOCK_BOOTTIME)
    assert before <= clock.steady_s() <= time.clock_gettime(time.CLOCK_BOOTTIME)
