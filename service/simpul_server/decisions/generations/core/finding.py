"""What a check found in one partition, compared with the generation that the cluster has decided on."""

from enum import Enum, auto
from typing import NamedTuple

from simpul_server.store.fence_format import closed_fence, generation_of


class Found(Enum):
    OPEN = auto()
    """The decided fence."""
    CLOSED = auto()
    """The closed fence of the decided generation."""
    OTHER_SCRIPTS = auto()
    """A fence of the decided generation, but of another script set or of a migration."""
    MISSING = auto()
    """The fence or a counter is missing."""
    OLDER = auto()
    """A fence or a token counter is older than one that this cluster has seen."""
    NEWER = auto()
    """A fence of a generation that this cluster has not decided on."""
    OTHER_CLUSTER = auto()


class Finding(NamedTuple):
    kind: Found
    generation: int = 0
    """The generation of the fence; 0 if the fence or a counter is missing."""
    other_cluster: str = ""
    """The cluster to which the data belongs, if that is not this one."""

    @property
    def is_in_order(self) -> bool:
        """Whether the partition needs no new fence."""
        return self.kind in (Found.OPEN, Found.CLOSED)

    @property
    def suggests_loss(self) -> bool:
        return not self.is_in_order and self.kind is not Found.OTHER_SCRIPTS


def of_other_fence(fence: str, decided_generation: int) -> Finding:
    """The finding for a fence of this cluster that is not the decided open one."""
    generation = generation_of(fence)
    if fence == closed_fence(decided_generation):
        return Finding(Found.CLOSED, generation)
    if generation == decided_generation:
        return Finding(Found.OTHER_SCRIPTS, generation)
    return Finding(Found.NEWER if generation > decided_generation else Found.OLDER, generation)
