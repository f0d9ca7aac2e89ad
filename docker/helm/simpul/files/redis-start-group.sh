#!/bin/sh
# Starts a server of a replication group. An earlier image would start it as a primary, which could empty the others.
if ! python3 -c 'import simpul_server.cli.host.volume_marks'; then
    echo "redis.failover=simpul needs an image of Simpul 0.18.0 or later. Change redis.image or image.tag" >&2
    exit 1
fi
exec python3 -m simpul_server.cli.host.redis_pod group-server
