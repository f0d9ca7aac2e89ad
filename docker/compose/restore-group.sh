# The steps of restore-redis for a replication group, after it has checked the snapshot.
#
# The nodes prefer the newest data, and would overwrite the snapshot with it. So no server may start until all newer
# data is out of the way: a server exits while its volume has the file restore-unfinished.

# Usage: change_data SERVICE COMMAND. Runs that command of the Python program on the server's volume.
change_data() {
    container=$(container_of "$1")
    owner=$(redis_user "$container")
    result=$(run -i --volumes-from "$container" --user "$owner" "$simpul_image" python3 -m $program "$2" "$data")
    echo "$1: $result"
}

# The file moves with the data, and so shows which volume can undo the restore.
record_primary() {
    record='role=$(redis-cli -e role) && case $role in
        master*) touch was-primary && echo "$REDIS_HOST is the primary." ;;
        *) rm -f was-primary ;;
    esac'
    for container in $containers; do
        docker exec --workdir "$data" "$container" sh -c "$record" 2> /dev/null || true # a stopped server has no role
    done
}

# Usage: ask_node ARGUMENT... Runs `simpul`, and keeps its output as the response.
ask_node() {
    response=$(simpul_in_node "$@" 2>&1)
}

# The nodes give no role to a server with another cluster's data.
exit_if_foreign() {
    case $response in
        *"simpul adopt"*)
            echo "The data is replaced. Now adopt it: docs/operate/backup.md#adopt-the-data"
            exit 0 ;;
    esac
}

name_primary() {
    advice="The data is replaced, but Redis has no primary. See 'docker logs $redis', and when that server and the
nodes run: docker exec $node simpul redis failover redis --accept-loss"
    for _ in $(seq 300); do
        ask_node redis failover redis --accept-loss --wait 5 && return
        exit_if_foreign
        case $response in
            *"was chosen"*) return 0 ;;
            "None of these containers"*) break ;;
        esac
        sleep 2
    done
    printf '%s\n' "$response" >&2
    exit 1
}

wait_for_group() {
    advice="The data is replaced, but the servers are not in sync."
    for _ in $(seq 300); do
        ask_node redis wait --wait 5 && return
        ask_node status || true # it fails while Redis cannot be used
        exit_if_foreign
        sleep 1
    done
    printf '%s\n' "$response" >&2
    exit 1
}

containers=
for server in $servers; do
    containers="$containers $(container_of "$server")"
done
record_primary

advice="Redis does not start while a volume is marked. Repair the cause, and repeat this command.
$undo"
for server in $servers; do
    in_volume "$server" 'touch restore-unfinished; sync .'
done
docker stop $containers > /dev/null
change_data redis restore < "$snapshot"
change_data redis2 set-aside < /dev/null
change_data redis3 set-aside < /dev/null
for server in $servers; do
    in_volume "$server" 'rm restore-unfinished; sync .'
done

advice="The data is replaced, but Redis may be stopped. Repeat this command.
$undo"
docker start $containers > /dev/null
name_primary
wait_for_group
printf '%s\n' "$response" | tail -n 1
