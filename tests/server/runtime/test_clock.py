"""The clock of leases."""

import sys
import time

from simpul_server.runtime import clock


def test_lease_clock_counts_suspended_time_where_the_system_supports_it() -> None:
    if not hasattr(time, "CLOCK_BOOTTIME"):
        assert clock.COUNTS_FROM_BOOT is (sys.platform == "darwin")
        return
    assert clock.COUNTS_FROM_BOOT
    before = time.clock_gettime(time.CLOCK_BOOTTIME)
    assert before <= clock.steady_s() <= time.clock_gettime(time.CLOCK_BOOTTIME)


def test_boot_id_is_known_and_stable() -> None:
    assert clock.boot_id() == clock.boot_id() != ""
