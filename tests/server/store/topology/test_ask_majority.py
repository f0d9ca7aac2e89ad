"""A query to several servers at once."""

from simpul_server.settings.redis_url import Server, parse
from simpul_server.store.topology.ask_majority import survey


async def test_failures_have_a_stable_order_so_that_an_outage_is_logged_once() -> None:
    async def time_out(_: Server) -> None:
        raise TimeoutError

    addresses = [f"127.0.0.1:{port}" for port in range(7000, 7016)]
    _, failures = await survey([parse("redis://127.0.0.1").server(address) for address in addresses], time_out, 600)
    assert [failure.split()[0] for failure in failures] == addresses
