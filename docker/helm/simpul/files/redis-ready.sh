#!/bin/sh
# The readiness probe of a Redis server. In a group, redis-ready-group.sh continues it.
set -e

# Redis does not notice a renewed certificate, and this is the only program that runs beside it regularly.
certificates=$(cat /tls/node.pem /tls/ca.pem)
if [ "$certificates" != "$(cat /tmp/loaded.pem 2> /dev/null)" ]; then
    /scripts/redis-cli -e config set tls-cert-file /tls/node.pem
    echo "$certificates" > /tmp/loaded.pem
fi

/scripts/redis-cli -e ping > /dev/null
