"""`refresh` and `keep_ttl` take any value as a boolean, and warn of one that means something else."""

from datetime import timedelta
from decimal import Decimal

import pytest

from tests.client.either_client import done, for_client

MISREAD = [30, 0.5, -1, Decimal(30), timedelta(seconds=1), "30", "5m", "false", "0", "No", " off", b"0", lambda: False]
MEANT = [True, 1, "true", "1", "yes", "no-cache", ["changed"], False, 0, "", None]


@pytest.mark.parametrize("value", MISREAD + MEANT)
async def test_flag_keeps_its_effect_and_warns_once_if_it_is_misread(client, sp, name, *, value, caplog, monkeypatch):
    monkeypatch.setattr("simpul.common.warn_once._subjects", {})
    for key in (name(), name()):
        sp.put(key, "old", ttl=600)
        await done(client.put(key, "old", ttl=6000, keep_ttl=value))
        assert (sp.ttl(key) <= 600) == bool(value)
        result = await done(client.get_or_put(key, for_client(client, lambda: "new"), refresh=value))
        assert result == ("new" if value else "old")
    warned = [message.partition("=")[0] for message in caplog.messages if "counts as True" in message]
    assert warned == (["keep_ttl", "refresh"] if value in MISREAD else [])
