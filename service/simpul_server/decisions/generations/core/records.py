"""What the leader remembers about the data in Redis from one pass to the next."""

from collections.abc import Callable, Collection, Iterable, Mapping

from simpul_server.decisions.generations.core.finding import Finding
from simpul_server.decisions.generations.core.partition import PartitionRecord
from simpul_server.keys import Partition


class Foreign(Exception):
    """Redis has the data of another cluster."""

    def __init__(self, cluster_id: str) -> None:
        super().__init__(f"Redis holds the data of the cluster {cluster_id}")
        self.cluster_id = cluster_id


class Records:
    """The only place in which records change. Each `on_…` method is one event of a pass."""

    def __init__(self, partitions: Iterable[Partition]) -> None:
        self.partitions = tuple(partitions)
        self._records = dict.fromkeys(self.partitions, PartitionRecord())
        self.other_clusters: Mapping[str, int] = {}
        """The highest generation of each other cluster whose data this leader has seen and not taken over yet."""
        self.serving_run_ids: frozenset[str] = frozenset()
        """The run ids of the primaries that had the partitions when all were last in order in this term."""

    def __getitem__(self, partition: Partition) -> PartitionRecord:
        return self._records[partition]

    def where(self, condition: Callable[[PartitionRecord], bool]) -> frozenset[Partition]:
        return frozenset(partition for partition, record in self._records.items() if condition(record))

    def _apply(self, transition: Callable[[PartitionRecord], PartitionRecord], partitions: Iterable[Partition]) -> None:
        for partition in partitions:
            self._records[partition] = transition(self[partition])

    # Checking

    def on_new_term(self) -> None:
        self._apply(PartitionRecord.term_began, self.partitions)
        self.other_clusters = {}
        self.serving_run_ids = frozenset()

    def on_check_began(self) -> None:
        self._apply(PartitionRecord.check_began, self.partitions)

    def on_findings(self, findings: Mapping[Partition, Finding], adopted_clusters: Collection[str]) -> None:
        """Raises Foreign at the first partition with data of a cluster that is not adopted."""
        for partition, finding in findings.items():
            if cluster_id := finding.other_cluster:
                highest = max(finding.generation, self.other_clusters.get(cluster_id, 0))
                self.other_clusters = {**self.other_clusters, cluster_id: highest}
                if cluster_id not in adopted_clusters:
                    self._records[partition] = self[partition].seen(finding.generation)
                    raise Foreign(cluster_id)
            self._records[partition] = self[partition].checked(finding)

    # Fencing

    def on_removing_fences(self, partitions: Iterable[Partition]) -> None:
        self._apply(PartitionRecord.removing_fence, partitions)

    def on_generation(self, inspected: Collection[Partition], to_restore: Collection[Partition]) -> None:
        for partition in self.partitions:
            self._records[partition] = self[partition].generation_began(
                is_inspected=partition in inspected, needs_restoration=partition in to_restore
            )

    def on_closing(self, partitions: Iterable[Partition]) -> None:
        self._apply(PartitionRecord.closing, partitions)

    def on_installed(self, partition: Partition, generation: int) -> None:
        self._records[partition] = self[partition].installed(generation)

    def on_install_reply_lost(self, partition: Partition) -> None:
        self._records[partition] = self[partition].install_reply_lost()

    def on_connected_primaries_fenced(self) -> None:
        """The data of other clusters that was found there is taken over now."""
        self.other_clusters = {}

    def on_all_primaries_fenced(self, serving_run_ids: frozenset[str]) -> None:
        self.serving_run_ids = serving_run_ids

    # Restoring

    def on_restorations_forgotten(self) -> None:
        self._apply(PartitionRecord.restorations_forgotten, self.partitions)

    def on_restoration(self, restored: frozenset[Partition]) -> None:
        self._apply(PartitionRecord.holds_restored, restored)
        self._apply(PartitionRecord.restoration_missed, set(self.partitions) - restored)

    def on_quarantine_reported(self, partition: Partition, ends_at: float) -> None:
        self._records[partition] = self[partition].quarantine_reported(ends_at)

    def on_opened(self, partitions: Iterable[Partition]) -> None:
        self._apply(PartitionRecord.opened, partitions)
