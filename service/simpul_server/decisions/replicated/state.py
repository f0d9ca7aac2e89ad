"""The state that all nodes share: everything that the cluster has decided. New fields are added at the end with a
default, so that older snapshots can be read. Nothing here is computed from a clock or a setting of one node."""

from __future__ import annotations

import msgspec

from simpul_server.decisions.replicated.cause_flags import CauseFlags, parse_flags
from simpul_server.decisions.replicated.commands import CLUSTER_SETTINGS, AcceptedPrimary, Choice, InSync, Outcome

LEASE_COVER_MS_DEFAULT = 60_000
"""The longest lease that others assume for a node that has announced none."""


class Node(msgspec.Struct, array_like=True, frozen=True):
    """A registered node. `disk` is empty after ReplaceDisk until the next disk registers."""

    name: str
    disk: str


class Generation(msgspec.Struct, array_like=True, frozen=True):
    """One generation, and why it began. `at_ms` is the wall-clock time of the leader that proposed it, since 1970."""

    number: int
    why: str
    at_ms: int
    primaries: tuple[AcceptedPrimary, ...]
    hold_ms: int = 0
    """How long leases can run that were granted by a cluster whose data was taken over."""
    is_loss_certain: bool = True
    """As in RaiseGeneration. True for generations of releases that did not record it."""
    is_intact: bool = False
    """As in BeginGeneration."""
    stored_flags: CauseFlags | None = None
    """Use `flags`. If an entry or a snapshot of an earlier release lacks them, they are parsed when it is loaded."""

    def __post_init__(self) -> None:
        if self.stored_flags is None:
            msgspec.structs.force_setattr(self, "stored_flags", parse_flags(self.why))

    @property
    def flags(self) -> CauseFlags:
        assert self.stored_flags is not None  # noqa: S101 - `__post_init__` has set them
        return self.stored_flags


class StoredSet(msgspec.Struct, array_like=True, frozen=True):
    """A staged script set. `packed` is the format of simpul_server.store.lua_build.bundle."""

    packed: bytes
    layout: int
    reads: tuple[int, ...]
    staged_at_ms: int


class Cover(msgspec.Struct, array_like=True, frozen=True):
    """The longest lease that a node may grant, and the index of the decision that set it."""

    lease_ms: int
    index: int


class Suspension(msgspec.Struct, array_like=True, frozen=True):
    """A silent node gets no delegation since the decision at `index`."""

    index: int
    have_leases_expired: bool = False


class Forced(msgspec.Struct, array_like=True, frozen=True):
    """Holds that an operator ended, each given by owner and token. `index` and `at_ms` say where in the log and when
    this was decided.
    """

    index: int
    at_ms: int
    resource: str
    holds: tuple[tuple[str, int], ...]
    reason: str


class AccessKey(msgspec.Struct, array_like=True, frozen=True):
    """A key with the fields of CreateKey, and the time of its creation."""

    digest: bytes
    name: str
    scopes: tuple[str, ...]
    tenant: str
    expires_at_ms: int
    created_at_ms: int
    unrotated_expires_at_ms: int | None = None
    """`expires_at_ms` before the first rotation of the key; None if there was none."""

    @property
    def first_expires_at_ms(self) -> int:
        """When the key was to expire when it was created; 0: never."""
        return self.expires_at_ms if self.unrotated_expires_at_ms is None else self.unrotated_expires_at_ms


class Tenant(msgspec.Struct, array_like=True, frozen=True):
    """A tenant. Its names begin with `prefix`. The limits say what its keys may use together on each node; 0: no
    limit.
    """

    prefix: str
    requests_per_s: int
    parked_max: int


class Recovery(msgspec.Struct, array_like=True, frozen=True):
    """A choice that may have missed writes. A server has them if its data is beyond `progress`, up to `generation`."""

    progress: tuple[int, int]
    generation: int


class GroupState(msgspec.Struct, array_like=True, frozen=True):
    """The decisions about a replication group."""

    choice: Choice
    chosen_run_ids: dict[str, bool] = {}
    """The processes that were chosen last, each with whether it was a replica when it was first chosen."""
    recoveries: tuple[Recovery, ...] = ()
    highest_generation: int = 0
    """As in ChoosePrimary, over all choices."""


class State(msgspec.Struct, array_like=True):
    cluster_id: str = ""
    nodes: dict[str, Node] = {}
    settings: dict[str, int] = {}
    outcomes: dict[str, tuple[int, Outcome]] = {}
    """By request id, oldest first: the CRC of the request, and its outcome."""
    lost_disks: list[str] = []
    """All disks that were ever declared lost. A node that knows a member by one of these may accept the member's new
    disk."""
    generations: list[Generation] = []
    """The latest generations, newest last."""
    adopted: dict[str, int] = {}
    """Clusters whose data was taken over, and for how long their leases are held back, in ms."""
    covers: dict[str, Cover] = {}
    """Announced longest leases by node, where they differ from the default."""
    delegation_longest_ms: int = 0
    """The longest delegation that may still matter: a silent node may still use one that is longer than the current
    setting, or its leases may run."""
    script_sets: dict[str, StoredSet] = {}
    """Script sets by version, oldest first."""
    activations: list[str] = []
    """Versions in the order of their activation, the active one last."""
    layout: int = 0
    """The layout of the data in Redis; 0 before there is any."""
    owners: tuple[str, ...] = ()
    """For each partition: the URL of its owner."""
    assignment: int = 0
    """The index of the decision that set `owners`. Background tasks under an older one are refused."""

    forced: list[Forced] = []
    """The latest holds that operators ended, newest last."""
    forced_tokens: dict[int, list[int]] = {}
    """For each partition: tokens of holds that operators ended, in rising order (limit: rules/forced_releases.py)."""
    delegation_index: int = 0
    """The index of the decision that set `delegation_ms`."""
    access_keys: dict[str, AccessKey] = {}
    """Keys by id."""
    tenants: dict[str, Tenant] = {}
    are_keys_enforced: bool = False
    """Whether nodes that are open to their own machine also require a key."""
    access_index: int = 0
    """The index of the latest decision about keys and tenants."""
    version: int = 4
    """The lowest commands.VERSION that can read this state: the highest that any applied entry needed."""
    in_sync: tuple[InSync, ...] = ()
    """The in-sync replicas of those primaries that have some, or must have some."""
    in_sync_index: int = 0
    """The index of the decision that set `in_sync`; 0 if there was none."""
    suspensions: dict[str, Suspension] = {}
    """The suspended nodes."""
    group: GroupState | None = None
    """Set while the nodes manage a replication group."""

    def setting(self, name: str) -> int:
        """The decided value of one of CLUSTER_SETTINGS, or its default."""
        return self.settings.get(name, CLUSTER_SETTINGS[name].default)

    @property
    def generation(self) -> int:
        """The current generation; 0 before the first one."""
        return self.generations[-1].number if self.generations else 0

    @property
    def primaries(self) -> tuple[AcceptedPrimary, ...]:
        return self.generations[-1].primaries if self.generations else ()

    @property
    def highest_generation(self) -> int:
        """The highest generation that the log knows of. In a group, a choice may have found a later one in the data."""
        return max(self.generation, self.group.highest_generation if self.group else 0)

    @property
    def is_promoting(self) -> bool:
        """Whether a group's primary is chosen, and no generation has accepted it yet."""
        return self.group is not None and all(primary.run_id != self.group.choice.run_id for primary in self.primaries)

    @property
    def script_set(self) -> str:
        """The version of the active script set; empty before the first activation."""
        return self.activations[-1] if self.activations else ""

    def in_sync_of(self, run_id: str) -> InSync | None:
        return next((in_sync for in_sync in self.in_sync if in_sync.primary == run_id), None)

    def cover(self, url: str) -> Cover:
        """The longest lease that the node at `url` may have granted."""
        return self.covers.get(url, Cover(LEASE_COVER_MS_DEFAULT, 0))

    def have_leases_expired(self, url: str) -> bool:
        """Whether it is decided that the node at `url` has no running lease and cannot grant one."""
        return url in self.suspensions and self.suspensions[url].have_leases_expired

    def delegation_most_ms(self) -> int:
        """For how long a node may keep granting leases without contact with the leader, at most."""
        return max(self.delegation_longest_ms, self.setting("delegation_ms"))
