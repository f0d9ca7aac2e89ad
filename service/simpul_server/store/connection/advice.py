"""The changes to Redis that warnings recommend.

Operators follow these texts literally, often on a Redis that other programs use. So each names the servers to change
and the cost to those programs, and links to a procedure that survives a restart.
"""

_REWRITE_ENDED = (
    "`INFO persistence` shows `aof_rewrite_in_progress:0`, `aof_rewrite_scheduled:0` and `aof_last_bgrewrite_status:ok`"
)
_APPENDONLY_PAGE = "docs/operate/redis-settings.md#turn-on-the-append-only-file"

ENABLE_AOF = (
    f"On every server, run `CONFIG SET appendonly yes`, wait until {_REWRITE_ENDED}, and only then put "
    "`appendonly yes` into its configuration. In another order, Redis restarts empty. The file needs disk space for "
    f"all programs' data. See {_APPENDONLY_PAGE}"
)
AWAIT_FIRST_REWRITE = f"Do not restart Redis or edit its configuration until {_REWRITE_ENDED}. See {_APPENDONLY_PAGE}"
FSYNC_ALWAYS = (
    "Set appendfsync always on every server. That slows all programs' writes, and Redis then exits on a full disk. "
    "See docs/operate/redis-settings.md#change-a-setting"
)
ENABLE_WAITAOF = (
    "Use Redis 7.2 or later, grant +waitaof on every server, and restart the nodes one at a time. If the append-only "
    f"file is off, follow {_APPENDONLY_PAGE}, because only editing the configuration empties Redis"
)
ALLOW_WAIT = (
    "If you can, grant +wait on every server, and then restart the nodes one at a time. "
    "See docs/reference/redis-user.md"
)
STOP_EVICTION = (
    "Set maxmemory-policy noeviction on every server: see docs/operate/redis-settings.md#turn-off-eviction. "
    "A full Redis then refuses the writes of other programs too, and still refuses publishes. If another program uses "
    "it as a cache, move Simpul instead: see docs/operate/shared-redis.md#move-to-a-redis-of-its-own"
)
FSYNC_IN_REWRITE = (
    "Set no-appendfsync-on-rewrite no on every server. All programs' writes then also wait for the disk during a "
    "rewrite. See docs/operate/redis-settings.md#change-a-setting"
)
ONE_IO_THREAD = (
    "Put io-threads 1 into the configuration of every server, and restart them one at a time, the primary last. Redis "
    "then serves all programs' connections with one thread"
)
NO_PRELOAD = (
    "Remove preload-file from the configuration and the command line of every server, before its next start. First "
    f"make sure that {_REWRITE_ENDED}"
)
SHOW_FSYNC = (
    "Make sure that every server has appendonly yes and appendfsync always. Then accept this risk, or grant "
    "+config|get, which also reveals the passwords of Redis. See docs/reference/redis-user.md"
)
REQUIRE_REPLICA = (
    "Set SIMPUL_IN_SYNC_MIN=1 on every node. Unless each primary has two replicas, writes then stop while any server "
    "is down"
)
OTHER_REDIS = "Only another Redis cures that: see what the provider promises for a failover"
OWN_DATABASE = (
    "Give Simpul a database or a Redis of its own. The keys of an existing cluster must move: see "
    "docs/operate/shared-redis.md#use-a-database-of-its-own"
)
ALLOW_SCAN = "Grant +scan on every server. See docs/reference/redis-user.md"
SET_MAXMEMORY = (
    "Set it above current use on every server, with room to grow: the limit applies to other programs too. "
    "See docs/operate/redis-settings.md#set-a-memory-limit"
)
RAISE_REPLICA_MEMORY = (
    "Set the same maxmemory on every server, above current use. See docs/operate/redis-settings.md#set-a-memory-limit"
)
