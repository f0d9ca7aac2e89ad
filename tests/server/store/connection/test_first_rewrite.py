"""Which rewrites count as the first after `CONFIG SET appendonly yes`, on a server that has run some CONFIG SET.

These cases depend on how long a rewrite takes. tests/cluster/redis/checks/test_settings_advice.py has those with
real servers.
"""

import pytest

from simpul_server.store.connection.first_rewrite import is_aof_incomplete

AUTOMATIC_REWRITE = {
    "rdb_last_load_keys_loaded": "0",
    "aof_rewrite_in_progress": "1",
    "aof_rewrite_scheduled": "0",
    "aof_current_rewrite_time_sec": "1",
    "aof_last_bgrewrite_status": "ok",
    "aof_rewrites": "1",
    "aof_current_size": str(65 << 20),
    "aof_base_size": "0",
}
"""INFO during the first automatic rewrite of a server that started empty with `appendonly yes`."""


async def reply_with_commandstats(*_: object) -> bytes:
    return b"cmdstat_info:calls=9,failed_calls=0\r\ncmdstat_config|set:calls=1,failed_calls=0\r\n"


async def test_first_automatic_rewrite_is_routine_after_a_certificate_reload() -> None:
    assert not await is_aof_incomplete(reply_with_commandstats, AUTOMATIC_REWRITE)


@pytest.mark.parametrize(
    "difference",
    [
        {"aof_current_size": str(63 << 20)},
        {"aof_current_rewrite_time_sec": "30"},
        {"rdb_last_load_keys_loaded": "100"},
        {"aof_last_bgrewrite_status": "err"},
        {"aof_rewrite_in_progress": "0", "aof_rewrite_scheduled": "1", "aof_current_rewrite_time_sec": "-1"},
    ],
)
async def test_first_rewrite_of_a_busy_server_is_not_taken_for_routine(difference: dict[str, str]) -> None:
    assert await is_aof_incomplete(reply_with_commandstats, AUTOMATIC_REWRITE | difference)
