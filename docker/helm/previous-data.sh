# Writes the data of a folder before-restore-* to standard output, as a snapshot for restore-redis.
# It runs in a pod or a container that has the volume: sh -s FOLDER < previous-data.sh
set -eu
cd "${1:?give a folder before-restore-*}"
set -- */*.manifest
if [ ! -f "$1" ]; then
    exec cat ./*.rdb
fi

server=$(command -v redis-server || command -v valkey-server)
cli=$(command -v redis-cli || command -v valkey-cli)
"$server" --port 0 --unixsocket redis.sock --save '' --loglevel warning --repl-diskless-sync-delay 0 \
    --appendonly yes --appenddirname "$(dirname "$1")" --appendfilename "$(basename "$1" .manifest)" >&2 &
pid=$!
trap 'kill $pid; wait' EXIT
until "$cli" -e -s redis.sock dbsize > /dev/null 2>&1; do
    kill -0 $pid
    sleep 0.2
done
"$cli" -s redis.sock --rdb -
