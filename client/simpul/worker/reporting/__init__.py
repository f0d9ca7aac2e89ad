"""What workers report: their health to probes, their runs to the cluster, and their attempts to the log."""
