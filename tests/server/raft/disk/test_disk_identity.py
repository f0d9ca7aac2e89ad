"""Disk identity: the first disk seen under a node's name is trusted until the cluster declares it lost."""

from collections.abc import Callable

import pytest

from simpul_server.error_registry import RaftDiskReplaced
from simpul_server.raft.disk.disk_identity import Admission
from simpul_server.raft.disk.storage import Job, Register


class Saved:
    """Jobs given to storage, finished when the test says so."""

    def __init__(self) -> None:
        self.jobs: list[Job] = []
        self._done: list[Callable[[], None]] = []

    def __call__(self, job: Job, done: Callable[[], None]) -> None:
        self.jobs.append(job)
        self._done.append(done)

    def finish(self) -> None:
        for done in self._done:
            done()
        self._done.clear()


def unregistered(_: str) -> str:
    return ""


def test_messages_of_a_member_are_accepted_only_once_its_disk_id_is_durable() -> None:
    saved = Saved()
    admission = Admission({}, unregistered, saved)
    assert not admission.admits("b", "disk1")
    assert not admission.admits("b", "disk1"), "asked again while it is being written"
    assert saved.jobs == [Register("b", "disk1")], "written once"
    assert admission.disk_of("b") == ""
    saved.finish()
    assert admission.admits("b", "disk1")
    assert admission.disk_of("b") == "disk1"


def test_another_disk_under_a_known_name_is_refused() -> None:
    admission = Admission({"b": "disk1"}, unregistered, Saved())
    with pytest.raises(RaftDiskReplaced):
        admission.admits("b", "disk2")
    assert admission.admits("b", "disk1")


def test_a_second_disk_is_refused_even_before_the_first_disk_id_is_durable() -> None:
    saved = Saved()
    admission = Admission({}, unregistered, saved)
    assert not admission.admits("b", "disk1")
    assert not admission.admits("b", "disk2")
    saved.finish()
    assert saved.jobs == [Register("b", "disk1")]
    with pytest.raises(RaftDiskReplaced):
        admission.admits("b", "disk2")


def test_a_lost_disk_is_refused_forever_and_its_replacement_is_accepted() -> None:
    saved = Saved()
    admission = Admission({"b": "disk1", "c": "disk9"}, unregistered, saved)
    assert admission.forget(["disk1"]) == ["b"]
    assert admission.forget(["disk1"]) == [], "said once"
    assert saved.jobs == [Register("b", "")]
    with pytest.raises(RaftDiskReplaced):
        admission.admits("b", "disk1")
    assert not admission.admits("b", "disk2")
    saved.finish()
    assert admission.admits("b", "disk2")
    assert admission.admits("c", "disk9")


def test_a_member_without_prior_contact_is_identified_by_the_disk_id_in_the_log() -> None:
    """Two followers may never have met. A wiped one must not be new to the other."""
    saved = Saved()
    admission = Admission({}, {"b": "disk1"}.__getitem__, saved)
    assert admission.disk_of("b") == "disk1"
    with pytest.raises(RaftDiskReplaced):
        admission.admits("b", "disk2")
    assert not admission.admits("b", "disk1"), "it is not durable here yet"
    saved.finish()
    assert admission.admits("b", "disk1")
