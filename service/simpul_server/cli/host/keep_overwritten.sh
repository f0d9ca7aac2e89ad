#!/bin/sh
# Usage: keep_overwritten.sh FOLDER COMMAND... Becomes COMMAND, a Redis server that has its data in FOLDER.
#
# After a full copy, Redis deletes its old append-only file, which may have been the last copy of some writes. So a
# second process keeps hard links to that file's parts in FOLDER/aof-links, where they take no space. When a full copy
# has replaced the parts, their links become FOLDER/overwritten. If that process dies, the links stop changing, so the
# disk cannot fill up. This is a shell script because the images of Redis have no Python.
folder=$1
shift

# Redis renames a new manifest into place whenever the parts change. Redis 6.2 has a single file.
index_file() {
    index=appendonlydir/appendonly.aof.manifest
    [ -e $index ] || index=appendonly.aof
}

# Usage: link_parts TARGET. Fails if Redis deletes a part meanwhile.
link_parts() {
    rm -rf "$1" && mkdir -p "$1/$(dirname $index)" || return
    [ -e $index ] || return 0
    ln $index "$1/$index" || return
    [ $index != appendonly.aof ] || return 0
    for name in $(sed -n 's/^file \([^ ]*\) .*type [bi].*/\1/p' "$1/$index"); do
        ln "appendonlydir/$name" "$1/appendonlydir" || return
    done
}

# Whether a linked part is no longer in use. A new server has only parts of less than a block, which have no data.
has_replaced_data() {
    [ -d aof-links ] || return
    for part in $(find aof-links -type f -size +1 ! -name '*.manifest'); do
        [ "$part" -ef "aof-links.new/${part#*/}" ] || return 0
    done
    return 1
}

# Redis saves a full copy as dump.rdb, and never writes to its old parts again. After a backup's BGSAVE, it does.
# The manifest does not count, because Redis 8 rewrites it before it loads the copy.
# Valkey 9.1 makes the received snapshot its new base instead. So does a restore, but with the number 1.
was_full_copy() {
    if [ -e dump.rdb ] && [ -z "$(find aof-links -type f -newer dump.rdb ! -name '*.manifest')" ]; then
        return 0
    fi
    for base in aof-links.new/appendonlydir/*.base.rdb; do
        [ -e "$base" ] && [ "${base%.1.base.rdb}" = "$base" ] || continue
        head -c 160 "$base" | grep -q repl-stream-db && return 0
    done
    return 1
}

update_links() {
    index_file
    [ ! $index -ef aof-links/$index ] || return 0
    link_parts aof-links.new || return
    if has_replaced_data && was_full_copy; then
        rm -rf overwritten && mv aof-links overwritten || return
        echo "A full copy has replaced this server's data. The previous data is in $folder/overwritten"
    fi
    rm -rf aof-links && mv aof-links.new aof-links
}

watch_server() {
    failures=0
    while sleep 1 && kill -0 $$ 2> /dev/null; do
        if update_links 2> /dev/null; then
            failures=0
        elif [ $((failures += 1)) -eq 5 ]; then
            update_links || echo "WARNING: data that a full copy overwrites in $folder is not being kept" >&2
        fi
    done
}

# A killed Redis leaves the file of a rewrite or a copy, which is as large as its data, and never removes it.
rm -f "$folder"/temp-rewriteaof-*.aof "$folder"/temp-[0-9]*.rdb
(cd "$folder" && update_links)
(cd "$folder" && watch_server) < /dev/null &
exec "$@"
