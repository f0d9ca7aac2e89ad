"""The database connections of jobs in a project's tests."""

import threading

import pytest
from asgiref.sync import sync_to_async
from django.test import utils
from simpul.django.database import JobConnections


async def test_an_async_job_in_a_test_shares_its_database_thread(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(utils._TestState, "saved_data", None, raising=False)
    thread = sync_to_async(threading.current_thread)
    async with JobConnections(None):
        of_job = await thread()
    assert of_job is await thread()
