if [ "$REDIS_HOSTS" = "$POD_NAME" ]; then
    exec /scripts/redis-cli -e ping
fi
primary=$(/scripts/redis-cli -p 26379 sentinel get-master-addr-by-name simpul | head -n 1)
case "$replication" in
    *"master_host:$primary "*master_link_status:up* | *role:master*state=online*) ;;
    *) echo "neither in sync with the sentinel's primary, nor a primary with a replica"; exit 1 ;;
esac
