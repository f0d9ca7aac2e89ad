"""The setting with which Redis records its slow fsyncs. The leader of a replication group judges disks by them.

docker/docker-compose.yml, docker/replicas.yml and the Helm chart repeat the value.
"""

LATENCY_THRESHOLD = "latency-monitor-threshold"
LATENCY_THRESHOLD_MS = 50
"""Far below the fsyncs of a slow disk, so that a server without an event is known to be much faster."""
LATENCY_MONITOR = {LATENCY_THRESHOLD: str(LATENCY_THRESHOLD_MS)}
