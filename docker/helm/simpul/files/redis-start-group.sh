#!/bin/sh
# Starts a server of a replication group.
set -e

# This test is in the chart, so that it also holds with a pinned image that has no converter.
if [ -e /data/sentinel.conf ]; then
    echo "Converting a volume of Sentinel. If the converter is missing, redis.image pins an older image"
    python3 -m simpul_server.migrations.pods
fi
exec python3 -m simpul_server.cli.host.redis_pod group-server
