#!/bin/sh
# redis-cli for the Redis server of this pod.
export REDISCLI_AUTH="$REDIS_PASSWORD"
exec "$(command -v redis-cli || command -v valkey-cli)" --tls --cacert /tls/ca.pem "$@"
