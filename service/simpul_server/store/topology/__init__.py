"""Which primary holds each partition: a single server, Sentinel or Redis Cluster."""
