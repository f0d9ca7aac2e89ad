"""All limits of the public interface, with the unit in each name.

A request that exceeds a limit is refused with a 4xx problem that names the field and the limit. Nothing is cut off
silently. The numbers in the OpenAPI document come from here.
"""

NAME_BYTES_MAX = 512
"""Resource, owner, topic, consumer, key, message id and request id: UTF-8 bytes."""

PAYLOAD_BYTES_MAX = 1024 * 1024
"""The `data` of one message or one cache `value`, measured in the JSON bytes that were sent."""

PAYLOAD_DEPTH_MAX = 128
"""How deeply arrays and objects in a payload may be nested. Deeper payloads would cause errors in programs that read
them: common JSON parsers stop between 512 and 1024 levels."""

BODY_BYTES_MAX = 4 * 1024 * 1024
"""The body of one HTTP request. A full batch of messages fits into it."""

TEXTS_MAX = 80_000
"""Names of fields and texts in one request, without those in payloads. A full batch of messages with headers has this
many."""

SCRIPT_READ_BYTES_MAX = 4 * 1024 * 1024
"""A script stops reading messages after this many bytes, and leaves the rest to the next call."""

INTEGER_MAX = 2**53 - 1
"""The largest integer that JSON readers in every language represent exactly (RFC 8259 section 6)."""

CLOCK_DRIFT_MAX = 0.01
"""How much too fast or too slow the clock of a client, a node or Redis may run without a risk for locks (see
lua/lock/lib/lease.lua)."""

LEASE_MS_MIN = 50
LEASE_MS_MAX = 24 * 60 * 60 * 1000
LEASE_MS_DEFAULT = 30_000
LEASE_MS_SHORT = 60_000
"""Leases of up to this length are granted as long as Redis has any memory, because they free their memory soon."""

LOCK_WAIT_S_MAX = 300.0
LOCK_WAIT_S_DEFAULT = 5.0
LOCK_HOLDERS_MAX = 10_000
"""Shared holders of one lock at the same time."""
LOCK_HOLDERS_SHOWN_MAX = 100
"""Holders listed in one reply; `more` says that there are others."""
LOCK_LIMIT_MAX = 10_000
"""Permits of one semaphore."""
LOCK_METADATA_BYTES_MAX = 1024
"""The `metadata` of one hold, measured in the JSON bytes that were sent. It is small, because each refusal shows up to
a hundred holds."""
LOCK_HOLD_MS_MAX = 30 * 24 * 60 * 60 * 1000
"""The longest limit for the total time of one hold, including renewals."""
LOCK_WAITERS_MAX = 10_000
"""Requests that wait for one lock at the same time."""
LOCK_WAITERS_SHOWN_MAX = 100
LOCK_CYCLE_SHOWN_MAX = 20
"""How many steps of a deadlock are shown to the request that was ended because of it. `length` counts all steps."""
LOCK_RESOURCES_MAX = 16
"""Locks that one request takes together."""
LOCK_PARTITIONS_MAX = 8
"""Partitions of the locks in one request. Each partition needs a separate call to Redis."""

LOCK_EVENTS_MAX = 1_024
"""Events kept of all locks of one partition (lua/lock/lib/events.lua); Redis may keep up to 100 more."""
LOCK_EVENTS_KEEP_MS = 10 * 60 * 1000
"""How long recording continues after the last client that watches a partition has left. A client that returns within
this time misses nothing."""
LOCK_HISTORY_MAX = 100
"""Events of one lock in one reply."""
LOCK_LIST_MAX = 100
LOCK_LIST_DEFAULT = 50
"""Locks in one page of the list."""
WATCHED_MAX = 32
"""Locks, prefixes or topics in one stream of events."""

VISIBILITY_MS_MIN = 50
VISIBILITY_MS_MAX = 12 * 60 * 60 * 1000
VISIBILITY_MS_DEFAULT = 60_000

DELIVERY_TOTAL_MS_MAX = 12 * 60 * 60 * 1000
"""How long one delivery may last, however often it is extended."""

DELAY_MS_MAX = 366 * 24 * 60 * 60 * 1000
MESSAGE_TTL_MS_MAX = 365 * 24 * 60 * 60 * 1000
PRIORITY_MAX = 9
HEADERS_MAX = 32
NACK_ERROR_LENGTH_MAX = 2000
HEADERS_BYTES_MAX = 4 * 1024
"""A message's headers, as compact JSON."""
PUBLISH_BATCH_MAX = 1_000
SUBSCRIPTIONS_MAX = 500
"""Of one topic."""
COPIES_MAX = 2_000
"""Messages times subscriptions in one publish to more than 16 subscriptions. All other requests wait for it."""
COPIED_AT_ONCE_MAX = 62
"""Missed ticks of a schedule that one call publishes, or dead letters that it moves. The others follow at once. For a
topic with 16 subscriptions, this makes as many copies as a full batch for one queue."""
IDLE_MS_MIN = 1_000
IDLE_MS_MAX = 30 * 24 * 60 * 60 * 1000
"""After how long without a use a temporary subscription ends."""
CONSUME_BATCH_MAX = 1_000
ACK_BATCH_MAX = 1_000
CONSUME_WAIT_MS_MAX = 60_000

MAX_DELIVERIES_DEFAULT = 5
MAX_DELIVERIES_MAX = 1_000
TOPIC_LENGTH_MAX = 100_000_000
BACKOFF_MAX_MS_DEFAULT = 60 * 60 * 1000
DEAD_RETENTION_MS_DEFAULT = 14 * 24 * 60 * 60 * 1000
RETENTION_MS_MAX = 365 * 24 * 60 * 60 * 1000
DEDUP_MS_MAX = 24 * 60 * 60 * 1000
CONCURRENCY_MAX = 1_000_000
KEY_CONCURRENCY_MAX = 1_000
LIMITED_KEYS_MAX = 100_000
"""Ordering keys with limits of their own, in one topic or subscription."""
KEY_CHANGES_MAX = 1_000
"""Ordering keys whose limits one request changes."""
RATE_PER_S_MAX = 1_000_000
RATE_MAX = 1_000_000_000
"""Deliveries in one window, of a topic or of an ordering key."""
PER_MS_DEFAULT = 1_000
PER_MS_MAX = 31 * 24 * 60 * 60 * 1000
RATE_LIMITS_MAX = 8
"""Rate limits in one request."""
DEAD_GROUPS_MAX = 100
DEAD_LETTERS_GROUPED_MAX = 250_000
"""How many dead letters of a topic are read to group them: the oldest."""
PEEK_MAX = 100
TOPIC_LIST_MAX = 100
TOPIC_LIST_DEFAULT = 50
"""Topics in one page of the list."""
QUEUE_MOVE_MAX = 1_000
"""Messages in one redrive, kick or purge."""

KEEP_FINISHED_MS_MAX = 365 * 24 * 60 * 60 * 1000
JOBS_AT_ONCE_MAX = 200
"""Messages of a topic with jobs that one call to Redis acknowledges or purges. Their ends cost more than others."""
SMALL_RESULT_BYTES_MAX = 1024
"""A `result` up to this size is stored even while Redis is nearly full."""
SMALL_REQUEST_BYTES_MAX = 4 * 1024
"""A signal with a body of up to this size is not refused while Redis is nearly full."""
TINY_TEXT_BYTES_MAX = 64
"""A `result` up to this size is always stored. When memory is short, an `error` is cut to it."""
PROGRESS_BYTES_MAX = 16 * 1024
STREAM_VALUE_BYTES_MAX = 16 * 1024
STREAM_BATCH_BYTES_MAX = 64 * 1024
"""The items of one request to a job's stream."""
STREAM_BYTES_MAX = 1024 * 1024
"""A job's stream, and its buffer in the worker, keep about this many of the newest bytes."""
STREAM_KEEP_MS_MIN = 3_600_000
"""A stream lasts at least this long after its last item."""
STEPS_MAX = 1_000
"""Steps of one job, including its sleeps and waits."""
OPEN_CALLS_MAX = 1_000
"""Sleeps and waits for which one job waits at once. Each counts as a step only when it ends."""
SIGNALS_MAX = 100
"""Signals of one job."""
CLEANUPS_MAX = 100
"""Cleanups of one job."""
STEP_BYTES_MAX = 256 * 1024
"""The `result` of one step, or the `data` of one signal."""
JOURNAL_BYTES_MAX = 1024 * 1024
"""All steps and signals of one job together, with their names."""
SENT_RECORDS_BYTES_MAX = 512 * 1024
"""What one job remembers of the messages and signals that it has sent outside of steps."""
JOURNAL_ERRORS_MAX = 20
"""How many errors of its last attempts a job with steps keeps."""
JOURNAL_ERROR_BYTES_MAX = 300
"""How much of each of these errors is kept."""
CHILDREN_MAX = 10_000
"""Children of one step."""
CHILD_ERRORS_MAX = 100
"""How many failed children of one step are stored with their errors."""
CHILDREN_CHECK_MS_MIN = 60_000
CHILDREN_CHECK_MS_MAX = 60 * 60 * 1000
"""A parent and its children check on each other after a quarter of the time that it has waited, within these limits."""
SAGA_WAIT_CHECK_MS = 60_000
"""How often a parent's wait for the cleanups of a child is checked."""
DEADLOCK_SUSPECTED_MS = 60_000
"""How long a saga waits for a cleanup, or a child for the ordering key of a waiting parent, before that is reported as
a possible deadlock."""
REPORTS_PER_READ = 5
"""How many nodes' reports of message rates one script call reads."""
TRACEBACK_CHARS_MAX = 8_000
"""The end of a `traceback` that a dead letter keeps."""
BATCH_OPEN_MS_DEFAULT = 60 * 60 * 1000
BATCH_OPEN_MS_MAX = 7 * 24 * 60 * 60 * 1000
BATCH_KNOWN_MS = 60 * 60 * 1000
"""How long a batch is found after its last member has ended."""
HEARTBEAT_TOPICS_MAX = 32
WORKER_LISTED_MS = 15_000
"""How long a worker stays listed after the `wait_ms` of its last heartbeat."""
PARTITION_WORKERS_MAX = 10_000
"""Workers that one partition lists. A worker counts once for each of its topics."""
WORKER_LIST_MAX = 100
WORKER_LIST_DEFAULT = 50
"""Workers in one page of the list."""

SCHEDULES_MAX = 100
"""Schedules of one topic."""
SCHEDULE_NAME_BYTES_MAX = 256
"""Shorter than other names, because the ids of its messages contain it."""
SCHEDULE_DATA_BYTES_MAX = 16 * 1024
"""The `data` of a schedule. It is small, because a list shows up to a hundred schedules."""
SCHEDULE_HEADERS_MAX = HEADERS_MAX - 2
"""Two further headers are added by the schedule itself."""
CRON_CHARS_MAX = 128
EVERY_MS_MIN = 1_000
EVERY_MS_MAX = 366 * 24 * 60 * 60 * 1000
MISSED_AFTER_MS = 10_000
"""A tick that is published later than this counts as missed."""
TICKS_SHOWN = 5

CACHE_TTL_MS_MAX = 365 * 24 * 60 * 60 * 1000
INVALIDATE_BATCH_MAX = 1_000
"""Keys in one invalidate request."""
MGET_MAX = 100
"""Keys in one mget request."""
MGET_BYTES_MAX = 32 * 1024 * 1024
"""All values of one mget response together."""
MPUT_MAX = 1_000
TAGS_MAX = 16
"""Tags of one value."""
MAKER_MAX = 2**32 - 1
"""The highest number for the function that has computed a value."""
FILL_MS_MIN = 50
FILL_MS_MAX = 60_000
"""How long one caller may take to compute a missing value while others wait for it."""
FILL_TOKEN_MS = 600_000
"""How long a slower caller may still store that value."""
PREFIX_BYTES_MIN = 3
"""A shorter prefix may match nearly all keys, so it is accepted only together with `all`."""
PREFIX_REMOVED_MAX = 100_000
"""About how many values one request removes by prefix. `more` says that there may be others."""
AUDIT_MAX = 1_000
AUDIT_DEFAULT = 100
"""How many copies of a node one audit checks by default."""
REMOVED_MAX = 1_000
"""How many values with a tag one request removes from a partition. `more` says that there are others."""

ATOMIC_OPERATIONS_MAX = 16
"""Operations in one atomic group, which Redis carries out in one step."""
ATOMIC_BYTES_MAX = 2 * PAYLOAD_BYTES_MAX
"""All payloads of one group together."""
