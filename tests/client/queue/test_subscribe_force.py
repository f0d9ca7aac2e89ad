"""Clients force the subscriptions that they restore or import."""

import io
from collections.abc import Callable

import pytest
from simpul import Simpul
from simpul.errors import TopicHasConsumers


def test_import_creates_a_subscription_in_a_topic_that_is_in_use(sp: Simpul, name: Callable[[], str]) -> None:
    source, target, file = sp.topic(name()), sp.topic(name()), io.BytesIO()
    source.subscribe("audit")
    source.export_to(file)
    target.publish(1)
    target.consume()
    with pytest.raises(TopicHasConsumers, match=r"subscribe\(\.\.\., force=True\)"):
        target.subscribe("audit")
    file.seek(0)
    target.import_from(file)
    assert list(target.status().subscriptions) == ["audit"]
