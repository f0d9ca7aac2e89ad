#!/bin/sh
# The readiness probe of a Redis server. Rollouts and drains wait for it, so it passes only if the server is in sync.
set -e

# Redis does not notice a renewed certificate, and this is the only program that runs beside it regularly.
certificates=$(cat /tls/node.pem /tls/ca.pem)
if [ "$certificates" != "$(cat /tmp/loaded.pem 2> /dev/null)" ]; then
    /scripts/redis-cli -e config set tls-cert-file /tls/node.pem
    echo "$certificates" > /tmp/loaded.pem
fi

replication=$(/scripts/redis-cli -e info replication | tr -d '\r' | tr '\n' ' ')
