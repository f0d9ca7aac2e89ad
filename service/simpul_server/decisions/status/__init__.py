"""Health, metrics and inspection of the cluster, for probes and operators."""
