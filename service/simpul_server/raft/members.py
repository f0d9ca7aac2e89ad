"""The members of the cluster: voters, whose majorities decide, and learners, which only follow (thesis §4.2.1).

An entry of the log names all of them. It takes effect on a member as soon as the member appends it (thesis §4.1). If
old and new members differ by only one voter, any two of their majorities share a voter. So each change here differs by
at most one.

A name belongs to one disk and one stay. A removed member returns under another name. Otherwise a member that does not
know of the removal could rely on promises of the old disk that the new one does not know.

The name of a member contains the URL at which it joined. If it moves, it keeps its name, and the entry names its new
URL, and the one before.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace

_VOTER = "voter"
_LEARNER = "learner"


@dataclass(frozen=True, slots=True)
class Members:
    """The names in order, without duplicates. Empty on a node that joins and does not know the members yet."""

    voters: tuple[str, ...] = ()
    learners: tuple[str, ...] = ()
    moved: tuple[tuple[str, str, str], ...] = ()
    """The members that have moved, each with its present URL and the one before."""

    @property
    def names(self) -> tuple[str, ...]:
        """The names of all members."""
        return (*self.voters, *self.learners)

    def at(self, url: str) -> str | None:
        """The member that clients reach at `url`. If one is waiting to replace another, this is the one with the
        vote."""
        return next((node for node in self.names if self.url_of(node) == url), None)

    def url_of(self, node: str) -> str:
        """The URL at which clients reach `node`. It need not be a member."""
        return self._urls_of(node)[0]

    def earlier_url_of(self, node: str) -> str:
        """Where `node` was before it moved the last time; its present URL if it never did."""
        return self._urls_of(node)[1]

    def _urls_of(self, node: str) -> tuple[str, str]:
        joined_at = url_in(node)
        return next(((now, before) for moved, now, before in self.moved if moved == node), (joined_at, joined_at))

    def __contains__(self, node: str) -> bool:
        return node in self.voters or node in self.learners

    def with_learner(self, node: str) -> Members:
        """The same members with the learner `node`, which may have had a vote before."""
        return replace(self, voters=_without(self.voters, node), learners=tuple(sorted((*self.learners, node))))

    def with_voter(self, node: str) -> Members:
        """The same members, in which the learner `node` has a vote."""
        return replace(self, voters=tuple(sorted((*self.voters, node))), learners=_without(self.learners, node))

    def with_url(self, node: str, url: str) -> Members:
        """The same members, in which `node` is at `url`."""
        if url == self.url_of(node):
            return self
        return replace(self, moved=tuple(sorted((*self._others_moved(node), (node, url, self.url_of(node))))))

    def without(self, node: str) -> Members:
        return Members(_without(self.voters, node), _without(self.learners, node), self._others_moved(node))

    def _others_moved(self, node: str) -> tuple[tuple[str, str, str], ...]:
        return tuple(move for move in self.moved if move[0] != node)

    def lines(self) -> tuple[str, ...]:
        """The members in the form for storage and messages. A voter that has not moved is only a name, as in releases
        without learners. The URL before a member's first move is that in its name."""
        moved = {node: f" {now}" if before == url_in(node) else f" {now} {before}" for node, now, before in self.moved}
        voters = (f"{node} {_VOTER}{moved[node]}" if node in moved else node for node in self.voters)
        learners = (f"{node} {_LEARNER}{moved.get(node, '')}" for node in self.learners)
        return (*voters, *learners)

    @classmethod
    def of_lines(cls, lines: Iterable[str]) -> Members:
        """Parse this form. Raises ValueError for lines of a later release."""
        voters: list[str] = []
        learners: list[str] = []
        moved: list[tuple[str, str, str]] = []
        for line in filter(None, lines):
            node, role, url, before = (*line.split(" "), "", "", "")[:4]
            if role not in ("", _VOTER, _LEARNER):
                raise ValueError(f"{node} is a {role}, which this release does not know")
            (learners if role == _LEARNER else voters).append(node)
            if url:
                moved.append((node, url, before or url_in(node)))
        return cls(tuple(voters), tuple(learners), tuple(sorted(moved)))

    def encode(self) -> bytes:
        """The data of an entry with these members."""
        return "\n".join(self.lines()).encode()

    @classmethod
    def decode(cls, data: bytes) -> Members:
        """Read the data of such an entry. Raises ValueError."""
        return cls.of_lines(data.decode().split("\n"))


def name_of(url: str, disk: str) -> str:
    """The name of a node at `url` that joins. The names of founders are only their URLs."""
    return f"{url}#{disk[:8]}"


def url_in(name: str) -> str:
    """The URL at which the node with this name joined."""
    return name.partition("#")[0]


def _without(nodes: tuple[str, ...], gone: str) -> tuple[str, ...]:
    return tuple(node for node in nodes if node != gone)
