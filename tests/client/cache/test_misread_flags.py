"""`refresh` and `keep_ttl` take any value as a boolean, except one that means something else."""

from datetime import timedelta
from decimal import Decimal

import pytest

from tests.client.either_client import done, for_client

MISREAD = [30, 0.5, -1, Decimal(30), timedelta(seconds=1), "30", "5m", "false", "0", "No", " off", b"0", lambda: False]
MEANT = [True, 1, "true", "1", "yes", "no-cache", ["changed"], False, 0, "", None]


@pytest.mark.parametrize("value", MEANT)
async def test_flag_takes_a_value_that_is_meant_as_a_boolean(client, sp, name, value):
    sp.put(key := name(), "old", ttl=600)
    await done(client.put(key, "old", ttl=6000, keep_ttl=value))
    assert (sp.ttl(key) <= 600) == bool(value)
    result = await done(client.get_or_put(key, for_client(client, lambda: "new"), refresh=value))
    assert result == ("new" if value else "old")


@pytest.mark.parametrize("value", MISREAD)
async def test_flag_refuses_a_misread_value_before_any_write(client, sp, name, value):
    sp.put(key := name(), "old", ttl=600)
    with pytest.raises(TypeError, match=r"^keep_ttl=.* would count as True"):
        await done(client.put(key, "new", ttl=6000, keep_ttl=value))
    with pytest.raises(TypeError, match=r"^refresh=.* would count as True"):
        await done(client.get_or_put(key, for_client(client, lambda: "new"), refresh=value))
    assert sp.get(key) == "old"
