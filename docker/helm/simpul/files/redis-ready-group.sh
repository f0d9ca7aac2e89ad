
# Rollouts and drains wait for the probe, so it passes only if the server is in sync.
replication=$(/scripts/redis-cli -e info replication | tr -d '\r' | tr '\n' ' ')

# A replica that is cut off still has the last list below.
case "$replication" in
    *master_link_status:up* | *role:master*state=online*) ;;
    *) echo "neither linked to a primary, nor a primary with a replica. See simpul status"; exit 1 ;;
esac

# The leader lists the processes that have every acknowledged write. A link alone does not show that.
run_id=$(/scripts/redis-cli -e info server | tr -d '\r' | sed -n 's/^run_id://p')
in_sync=$(/scripts/redis-cli -e get simpul:group-in-sync)
case " $in_sync " in
    *" ${run_id:?} "*) ;;
    *) echo "the nodes do not count this server as in sync. See simpul status"; exit 1 ;;
esac
