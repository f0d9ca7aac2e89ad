"""One class for each error that a node can return.

Made from lua/errors.toml by `make generate`; do not edit.
"""

from __future__ import annotations

from typing import Any

from simpul.error import SimpulError


class BodyNotJson(SimpulError):
    """Request body is not JSON."""

    code = "body_not_json"
    status = 400
    retry = "no"
    reason: str


class EncodingUnsupported(SimpulError):
    """Content-Encoding not supported."""

    code = "encoding_unsupported"
    status = 415
    retry = "no"
    encoding: str


class PathNotUnicode(SimpulError):
    """Path is not valid UTF-8."""

    code = "path_not_unicode"
    status = 400
    retry = "no"


class NotFound(SimpulError):
    """Endpoint not found."""

    code = "not_found"
    status = 404
    retry = "no"
    path: str


class MethodNotAllowed(SimpulError):
    """Method not allowed."""

    code = "method_not_allowed"
    status = 405
    retry = "no"
    path: str
    method: str
    allowed: str


class BodyTooLarge(SimpulError):
    """Request body too large."""

    code = "body_too_large"
    status = 413
    retry = "no"
    limit_bytes: int


class RequestMalformed(SimpulError):
    """Malformed HTTP request."""

    code = "request_malformed"
    status = 400
    retry = "no"
    reason: str


class PathEscaped(SimpulError):
    """Invalid percent-encoding in the path."""

    code = "path_escaped"
    status = 400
    retry = "no"
    escape: str
    reason: str


class OriginForeign(SimpulError):
    """Cross-origin request not allowed."""

    code = "origin_foreign"
    status = 403
    retry = "no"
    origin: str


class RequestTimeout(SimpulError):
    """Request timed out."""

    code = "request_timeout"
    status = 408
    retry = "later"
    part: str
    limit_ms: int


class HostUnknown(SimpulError):
    """Host header not allowed."""

    code = "host_unknown"
    status = 421
    retry = "no"
    host: str


class HeadTooLarge(SimpulError):
    """Request headers too large."""

    code = "head_too_large"
    status = 431
    retry = "no"
    limit: int
    unit: str


class ConnectionsFull(SimpulError):
    """Too many connections."""

    code = "connections_full"
    status = 503
    retry = "later"
    limit: int


class BuffersFull(SimpulError):
    """Request buffers are full."""

    code = "buffers_full"
    status = 503
    retry = "later"
    limit_bytes: int


class PayloadTooLarge(SimpulError):
    """Payload too large."""

    code = "payload_too_large"
    status = 413
    retry = "no"
    field: str
    size_bytes: int
    limit_bytes: int


class FieldInvalid(SimpulError):
    """Invalid field value."""

    code = "field_invalid"
    status = 422
    retry = "no"
    field: str
    reason: str


class FieldMissing(SimpulError):
    """Required field missing."""

    code = "field_missing"
    status = 422
    retry = "no"
    field: str


class FieldUnknown(SimpulError):
    """Unknown field."""

    code = "field_unknown"
    status = 422
    retry = "no"
    field: str


class RequestIdReused(SimpulError):
    """Request id reused for a different request."""

    code = "request_id_reused"
    status = 422
    retry = "no"
    request_id: str


class LockHeld(SimpulError):
    """Lock is held."""

    code = "lock_held"
    status = 409
    retry = "later"
    resource: str
    holder_count: int
    waiters: int
    holders: list[dict[str, Any]]
    """Each has `owner`, `mode`, `token` and `expires_in_ms`."""
    held_mode: str
    """exclusive, shared or semaphore."""


class Deadlock(SimpulError):
    """Deadlock detected."""

    code = "lock_deadlock"
    status = 409
    retry = "no"
    owner: str
    resource: str
    length: int
    cycle: list[dict[str, Any]]
    """Each wait has its `owner`, what it `waits_for`, and who it is `held_by`."""


class LockNotHeld(SimpulError):
    """Lock not held by this owner."""

    code = "lock_not_held"
    status = 409
    retry = "no"
    owner: str
    resource: str


class NoSuchHold(SimpulError):
    """Hold not found."""

    code = "no_such_hold"
    status = 409
    retry = "no"
    resource: str
    named: str


class LockLost(SimpulError):
    """Lock lost."""

    code = "lock_lost"
    status = 409
    retry = "no"
    owner: str
    resource: str
    token: int


class LeaseUnproven(SimpulError):
    """Lease cannot be confirmed yet."""

    code = "lease_unproven"
    status = 409
    retry = "later"
    owner: str
    resource: str
    token: int


class LockReleased(SimpulError):
    """Lock for this request_id already released."""

    code = "lock_released"
    status = 409
    retry = "no"
    resource: str
    token: int


class LockHoldersFull(SimpulError):
    """Too many shared holders."""

    code = "lock_holders_full"
    status = 409
    retry = "later"
    resource: str
    limit: int


class LimitMismatch(SimpulError):
    """Semaphore limit mismatch."""

    code = "limit_mismatch"
    status = 409
    retry = "no"
    resource: str
    limit: int


class LockModeMismatch(SimpulError):
    """Lock held in a different mode."""

    code = "lock_mode_mismatch"
    status = 409
    retry = "no"
    owner: str
    resource: str
    held_mode: str
    needed_mode: str


class LockHoldExceeded(SimpulError):
    """Maximum hold time reached."""

    code = "lock_hold_exceeded"
    status = 409
    retry = "no"
    owner: str
    resource: str
    left_ms: int


class LockQuarantine(SimpulError):
    """Lock quarantined after data loss."""

    code = "lock_quarantine"
    status = 409
    retry = "later"
    resource: str
    left_ms: int


class LocksHeldBack(SimpulError):
    """New locks are quarantined after data loss."""

    code = "locks_held_back"
    status = 503
    retry = "later"
    left_ms: int


class NoDelegation(SimpulError):
    """Node cannot grant locks without a leader."""

    code = "no_delegation"
    status = 503
    retry = "later"
    silent_ms: int


class LeaseNotCovered(SimpulError):
    """Long lease could not be announced."""

    code = "lease_not_covered"
    status = 503
    retry = "later"
    ttl_ms: int
    reason: str


class TokenStale(SimpulError):
    """Stale fencing token."""

    code = "token_stale"
    status = 409
    retry = "no"
    owner: str
    resource: str
    token: int


class LockWaitersFull(SimpulError):
    """Too many waiting requests."""

    code = "lock_waiters_full"
    status = 503
    retry = "later"
    limit: int
    where: str


class WatchersFull(SimpulError):
    """Too many event streams."""

    code = "watchers_full"
    status = 503
    retry = "later"
    limit: int


class NodeStopping(SimpulError):
    """Node is shutting down."""

    code = "node_stopping"
    status = 503
    retry = "later"
    resource: str


class LockIsShared(SimpulError):
    """Owner required for a shared lock."""

    code = "lock_is_shared"
    status = 409
    retry = "no"
    resource: str
    mode: str


class AlreadyAcked(SimpulError):
    """Message not in the queue."""

    code = "already_acked"
    status = 409
    retry = "no"
    topic: str
    id: str


class MessageUnknown(SimpulError):
    """Message not found."""

    code = "message_unknown"
    status = 404
    retry = "no"
    topic: str
    id: str


class MessageNotKept(SimpulError):
    """Message result is not retained."""

    code = "message_not_kept"
    status = 409
    retry = "no"
    id: str
    topic: str


class BatchUnknown(SimpulError):
    """Batch not found."""

    code = "batch_unknown"
    status = 404
    retry = "no"
    topic: str
    batch: str


class BatchClosed(SimpulError):
    """Batch is closed."""

    code = "batch_closed"
    status = 409
    retry = "no"
    batch: str
    topic: str


class ReceiptExpired(SimpulError):
    """Visibility timeout expired."""

    code = "receipt_expired"
    status = 409
    retry = "no"
    id: str
    topic: str


class ReceiptSuperseded(SimpulError):
    """Message was redelivered."""

    code = "receipt_superseded"
    status = 409
    retry = "no"
    id: str
    topic: str


class ExtensionTooLong(SimpulError):
    """Maximum delivery time exceeded."""

    code = "extension_too_long"
    status = 409
    retry = "no"
    id: str
    topic: str
    most_ms: int


class JournalFull(SimpulError):
    """Job has too many steps or signals."""

    code = "journal_full"
    status = 409
    retry = "no"
    id: str
    topic: str
    limit: int
    unit: str


class SignalMismatch(SimpulError):
    """Job waits for the other kind of signal."""

    code = "signal_mismatch"
    status = 409
    retry = "no"
    id: str
    topic: str


class TopicFull(SimpulError):
    """Topic is full."""

    code = "topic_full"
    status = 429
    retry = "later"
    topic: str
    length: int


class BatchTooLarge(SimpulError):
    """Too many messages in one request."""

    code = "batch_too_large"
    status = 413
    retry = "no"
    limit: int
    topic: str


class TopicPaused(SimpulError):
    """Topic is paused."""

    code = "topic_paused"
    status = 409
    retry = "later"
    topic: str


class TopicInUse(SimpulError):
    """Topic is in use."""

    code = "topic_in_use"
    status = 409
    retry = "later"
    topic: str
    reason: str


class TopicSubscribed(SimpulError):
    """Topic has subscriptions."""

    code = "topic_subscribed"
    status = 409
    retry = "later"
    topic: str


class TopicHasConsumers(SimpulError):
    """Topic has consumers of its own."""

    code = "topic_has_consumers"
    status = 409
    retry = "no"
    topic: str


class SubscriptionRequired(SimpulError):
    """Topic delivers only to its subscriptions."""

    code = "subscription_required"
    status = 409
    retry = "no"
    topic: str


class ExpiresBeforeDue(SimpulError):
    """Message would expire before it is due."""

    code = "expires_before_due"
    status = 409
    retry = "no"
    topic: str
    delay_ms: int
    limit: int
    lifetime_ms: int


class SubscriptionUnknown(SimpulError):
    """Subscription not found."""

    code = "subscription_unknown"
    status = 404
    retry = "no"
    topic: str
    subscription: str


class SubscriptionsFull(SimpulError):
    """Too many subscriptions."""

    code = "subscriptions_full"
    status = 409
    retry = "no"
    topic: str
    limit: int


class TopicUnknown(SimpulError):
    """Topic not found."""

    code = "topic_unknown"
    status = 404
    retry = "no"
    topic: str


class ConsumersFull(SimpulError):
    """Too many waiting consumers."""

    code = "consumers_full"
    status = 429
    retry = "later"
    limit: int


class ClaimExpired(SimpulError):
    """Moving dead letters timed out."""

    code = "claim_expired"
    status = 503
    retry = "later"
    topic: str
    limit_ms: int


class KeyLimitsFull(SimpulError):
    """Too many ordering keys with limits."""

    code = "key_limits_full"
    status = 409
    retry = "no"
    limit: int
    topic: str


class SchedulesFull(SimpulError):
    """Too many schedules."""

    code = "schedules_full"
    status = 409
    retry = "no"
    topic: str
    limit: int


class ScheduleUnknown(SimpulError):
    """Schedule not found."""

    code = "schedule_unknown"
    status = 404
    retry = "no"
    topic: str
    name: str


class TopicKeysWanted(SimpulError):
    """Topic script needs more Redis keys."""

    code = "topic_keys_wanted"
    status = 503
    retry = "later"
    topic: str


class TagKeysWanted(SimpulError):
    """The tags of a value keep changing."""

    code = "tag_keys_wanted"
    status = 503
    retry = "later"
    key: str


class VersionMismatch(SimpulError):
    """Version mismatch."""

    code = "version_mismatch"
    status = 412
    retry = "no"
    key: str
    version: int
    if_version: int


class KeyAbsent(SimpulError):
    """Cache key not found."""

    code = "key_absent"
    status = 404
    retry = "no"
    key: str


class ValueNotInteger(SimpulError):
    """Value is not an integer."""

    code = "value_not_integer"
    status = 409
    retry = "no"
    key: str


class FillSuperseded(SimpulError):
    """Fill lease superseded."""

    code = "fill_superseded"
    status = 412
    retry = "no"
    key: str


class ReadersFull(SimpulError):
    """Too many waiting readers."""

    code = "readers_full"
    status = 429
    retry = "later"
    limit: int


class TagNotShared(SimpulError):
    """Names in a group have no common tag."""

    code = "tag_not_shared"
    status = 422
    retry = "no"
    field: str
    name: str
    other_field: str
    other_name: str


class OperationRefused(SimpulError):
    """Operation in a group refused."""

    code = "operation_refused"
    status = 409
    retry = "no"
    index: int
    operation: str
    reason: str
    refusal: dict[str, Any]
    """The problem of that operation, with its `code`."""


class StoreUnavailable(SimpulError):
    """Redis is unreachable."""

    code = "store_unavailable"
    status = 503
    retry = "later"
    address: str
    reason: str


class StoreBusy(SimpulError):
    """Redis is overloaded."""

    code = "store_busy"
    status = 503
    retry = "later"
    limit: int


class StoreLoading(SimpulError):
    """Redis is loading its data."""

    code = "store_loading"
    status = 503
    retry = "later"


class StoreOutOfMemory(SimpulError):
    """Redis is out of memory."""

    code = "store_out_of_memory"
    status = 503
    retry = "later"


class StoreNearlyFull(SimpulError):
    """Redis is nearly full."""

    code = "store_nearly_full"
    status = 503
    retry = "later"
    limit_percent: str
    resumes_percent: str


class LongLeaseRefused(SimpulError):
    """Redis is too full for long leases."""

    code = "long_lease_refused"
    status = 503
    retry = "later"
    limit_percent: str
    resumes_percent: str
    lease_ms: int


class StoreReadOnly(SimpulError):
    """Redis is read-only."""

    code = "store_read_only"
    status = 503
    retry = "later"
    reason: str


class StoreTooFewReplicas(SimpulError):
    """Redis has too few replicas to accept writes."""

    code = "store_too_few_replicas"
    status = 503
    retry = "later"


class StoreDiskFailed(SimpulError):
    """Redis is not saving to disk."""

    code = "store_disk_failed"
    status = 503
    retry = "later"


class StoreUnsettled(SimpulError):
    """Redis Cluster slot unavailable."""

    code = "store_unsettled"
    status = 503
    retry = "later"
    reason: str


class StoreRefused(SimpulError):
    """Redis refused the call."""

    code = "store_refused"
    status = 503
    retry = "no"
    reason: str


class StoreRightsMissing(SimpulError):
    """Redis user lacks permissions."""

    code = "store_rights_missing"
    status = 503
    retry = "later"
    user: str
    address: str
    missing: str
    rules: str


class OutcomeUnknown(SimpulError):
    """Outcome unknown."""

    code = "outcome_unknown"
    status = 504
    retry = "same-id"
    reason: str


class StoreUnblessed(SimpulError):
    """Redis server not accepted by the cluster."""

    code = "store_unblessed"
    status = 503
    retry = "later"
    address: str
    incarnation: str
    reason: str


class NodeRemoved(SimpulError):
    """Node removed from the cluster."""

    code = "node_removed"
    status = 503
    retry = "later"
    url: str


class NodeMoved(SimpulError):
    """Node address changed."""

    code = "node_moved"
    status = 503
    retry = "later"
    known: str
    url: str


class NodeDiskChanged(SimpulError):
    """Node has an empty or different data folder."""

    code = "node_disk_changed"
    status = 503
    retry = "later"
    url: str
    known: str


class ClusterForeign(SimpulError):
    """Redis belongs to another cluster."""

    code = "cluster_foreign"
    status = 503
    retry = "no"
    address: str
    cluster_id: str
    ours: str


class GenerationDelayed(SimpulError):
    """Redis keeps losing its data."""

    code = "generation_delayed"
    status = 503
    retry = "later"
    limit: int


class GenerationExhausted(SimpulError):
    """Generation numbers exhausted."""

    code = "generation_exhausted"
    status = 503
    retry = "no"
    number: str


class FenceMissing(SimpulError):
    """Redis lost data."""

    code = "fence_missing"
    status = 503
    retry = "later"
    partition: str


class ClockAhead(SimpulError):
    """The clock of Redis has jumped forwards."""

    code = "clock_ahead"
    status = 503
    retry = "later"
    partition: str


class FenceStale(SimpulError):
    """Node is behind the cluster."""

    code = "fence_stale"
    status = 503
    retry = "later"
    seen: str
    fence: str


class KeyMissing(SimpulError):
    """API key required."""

    code = "key_missing"
    status = 401
    retry = "no"


class KeyUnknown(SimpulError):
    """Invalid API key."""

    code = "key_unknown"
    status = 401
    retry = "no"


class KeyExpired(SimpulError):
    """API key expired."""

    code = "key_expired"
    status = 401
    retry = "no"
    key_id: str
    expired_at: str


class KeysUnconfirmed(SimpulError):
    """Node cannot verify API keys."""

    code = "keys_unconfirmed"
    status = 503
    retry = "later"
    silent_s: str


class ScopeMissing(SimpulError):
    """API key lacks the required scope."""

    code = "scope_missing"
    status = 403
    retry = "no"
    key_id: str
    scope: str
    name: str


class QuotaExceeded(SimpulError):
    """Tenant quota exceeded."""

    code = "quota_exceeded"
    status = 429
    retry = "later"
    tenant: str
    limit: int
    what: str


class AccessKeyUnknown(SimpulError):
    """API key not found."""

    code = "access_key_unknown"
    status = 404
    retry = "no"
    key_id: str


class AccessKeysFull(SimpulError):
    """Too many API keys."""

    code = "access_keys_full"
    status = 409
    retry = "no"
    limit: int


class TenantUnknown(SimpulError):
    """Tenant not found."""

    code = "tenant_unknown"
    status = 404
    retry = "no"
    tenant: str


class NodeOutdated(SimpulError):
    """A node does not support this change yet."""

    code = "node_outdated"
    status = 409
    retry = "later"
    node: str


class NotCommitted(SimpulError):
    """Raft proposal not committed."""

    code = "not_committed"
    status = 503
    retry = "later"
    reason: str


class DecisionUnknown(SimpulError):
    """Raft proposal outcome unknown."""

    code = "decision_unknown"
    status = 504
    retry = "same-id"
    reason: str


class DiskInUse(SimpulError):
    """Node may still be running."""

    code = "disk_in_use"
    status = 409
    retry = "later"
    url: str
    heard_ms: int


class DiskNotRegistered(SimpulError):
    """Node not registered with this disk."""

    code = "disk_not_registered"
    status = 409
    retry = "no"
    url: str
    lost: str


class FailoverRefused(SimpulError):
    """Failover not possible."""

    code = "failover_refused"
    status = 409
    retry = "no"
    reason: str


class FailoverMayLoseData(SimpulError):
    """Failover may lose data."""

    code = "failover_may_lose_data"
    status = 409
    retry = "no"
    address: str
    progress: str
    overwritten: str


class MemberUnknown(SimpulError):
    """Member not found."""

    code = "member_unknown"
    status = 409
    retry = "no"
    url: str


class MemberBehind(SimpulError):
    """Node has not caught up."""

    code = "member_behind"
    status = 409
    retry = "later"
    url: str


class MemberNotMoved(SimpulError):
    """Member cannot be moved."""

    code = "member_not_moved"
    status = 409
    retry = "no"
    url: str
    to: str
    reason: str


class MemberNotReplaced(SimpulError):
    """Member cannot be replaced."""

    code = "member_not_replaced"
    status = 409
    retry = "no"
    url: str
    reason: str


class QuorumAtRisk(SimpulError):
    """Change would lose the quorum."""

    code = "quorum_at_risk"
    status = 409
    retry = "later"
    url: str


class GenerationMoved(SimpulError):
    """Generation changed concurrently."""

    code = "generation_moved"
    status = 409
    retry = "no"
    generation: str
    expected: str


class ScriptSetUnknown(SimpulError):
    """Script set not found."""

    code = "script_set_unknown"
    status = 404
    retry = "no"
    version: int
    known: str


class ScriptSetNotInstalled(SimpulError):
    """Script set not installed on any node."""

    code = "script_set_not_installed"
    status = 404
    retry = "no"
    version: int


class ScriptSetFirst(SimpulError):
    """No earlier script set."""

    code = "script_set_first"
    status = 409
    retry = "no"
    version: int


class ScriptSetInvalid(SimpulError):
    """Invalid script set."""

    code = "script_set_invalid"
    status = 422
    retry = "no"
    reason: str


class ScriptSetTooLarge(SimpulError):
    """Script set too large."""

    code = "script_set_too_large"
    status = 503
    retry = "later"
    version: int
    reason: str


class ScriptSetNotLoaded(SimpulError):
    """Script set not loaded on every node."""

    code = "script_set_not_loaded"
    status = 409
    retry = "later"
    version: int
    reason: str


class ScriptSetStrandsData(SimpulError):
    """Script set cannot read the data."""

    code = "script_set_strands_data"
    status = 409
    retry = "no"
    version: int
    reads: str
    layout: str


class ScriptSetObsolete(SimpulError):
    """Script set too old."""

    code = "script_set_obsolete"
    status = 409
    retry = "no"
    version: int


class ScriptTakeoverPending(SimpulError):
    """The cluster still runs scripts of 0.16.0 or earlier."""

    code = "script_takeover_pending"
    status = 503
    retry = "later"
    version: int


class ScriptSetMoved(SimpulError):
    """Active script set changed concurrently."""

    code = "script_set_moved"
    status = 409
    retry = "no"
    active: str
    expected: str


class ScriptAbsent(SimpulError):
    """Not supported by the active script set."""

    code = "script_absent"
    status = 503
    retry = "later"
    script: str
    version: int
    argument: str


class DutyStale(SimpulError):
    """Partition has another owner."""

    code = "duty_stale"
    status = 409
    retry = "no"
    partition: str
    duty: str


class RaftMessageInvalid(SimpulError):
    """Invalid Raft message."""

    code = "raft_message_invalid"
    status = 400
    retry = "no"
    reason: str


class RaftStranger(SimpulError):
    """Sender is not a member of this cluster."""

    code = "raft_stranger"
    status = 409
    retry = "no"
    sender: str
    reason: str


class RaftDiskReplaced(SimpulError):
    """Node returned with a different disk."""

    code = "raft_disk_replaced"
    status = 409
    retry = "no"
    sender: str
    disk: str
    known: str


class InternalError(SimpulError):
    """Internal error."""

    code = "internal_error"
    status = 500
    retry = "same-id"


BY_CODE: dict[str, type[SimpulError]] = {
    "body_not_json": BodyNotJson,
    "encoding_unsupported": EncodingUnsupported,
    "path_not_unicode": PathNotUnicode,
    "not_found": NotFound,
    "method_not_allowed": MethodNotAllowed,
    "body_too_large": BodyTooLarge,
    "request_malformed": RequestMalformed,
    "path_escaped": PathEscaped,
    "origin_foreign": OriginForeign,
    "request_timeout": RequestTimeout,
    "host_unknown": HostUnknown,
    "head_too_large": HeadTooLarge,
    "connections_full": ConnectionsFull,
    "buffers_full": BuffersFull,
    "payload_too_large": PayloadTooLarge,
    "field_invalid": FieldInvalid,
    "field_missing": FieldMissing,
    "field_unknown": FieldUnknown,
    "request_id_reused": RequestIdReused,
    "lock_held": LockHeld,
    "lock_deadlock": Deadlock,
    "lock_not_held": LockNotHeld,
    "no_such_hold": NoSuchHold,
    "lock_lost": LockLost,
    "lease_unproven": LeaseUnproven,
    "lock_released": LockReleased,
    "lock_holders_full": LockHoldersFull,
    "limit_mismatch": LimitMismatch,
    "lock_mode_mismatch": LockModeMismatch,
    "lock_hold_exceeded": LockHoldExceeded,
    "lock_quarantine": LockQuarantine,
    "locks_held_back": LocksHeldBack,
    "no_delegation": NoDelegation,
    "lease_not_covered": LeaseNotCovered,
    "token_stale": TokenStale,
    "lock_waiters_full": LockWaitersFull,
    "watchers_full": WatchersFull,
    "node_stopping": NodeStopping,
    "lock_is_shared": LockIsShared,
    "already_acked": AlreadyAcked,
    "message_unknown": MessageUnknown,
    "message_not_kept": MessageNotKept,
    "batch_unknown": BatchUnknown,
    "batch_closed": BatchClosed,
    "receipt_expired": ReceiptExpired,
    "receipt_superseded": ReceiptSuperseded,
    "extension_too_long": ExtensionTooLong,
    "journal_full": JournalFull,
    "signal_mismatch": SignalMismatch,
    "topic_full": TopicFull,
    "batch_too_large": BatchTooLarge,
    "topic_paused": TopicPaused,
    "topic_in_use": TopicInUse,
    "topic_subscribed": TopicSubscribed,
    "topic_has_consumers": TopicHasConsumers,
    "subscription_required": SubscriptionRequired,
    "expires_before_due": ExpiresBeforeDue,
    "subscription_unknown": SubscriptionUnknown,
    "subscriptions_full": SubscriptionsFull,
    "topic_unknown": TopicUnknown,
    "consumers_full": ConsumersFull,
    "claim_expired": ClaimExpired,
    "key_limits_full": KeyLimitsFull,
    "schedules_full": SchedulesFull,
    "schedule_unknown": ScheduleUnknown,
    "topic_keys_wanted": TopicKeysWanted,
    "tag_keys_wanted": TagKeysWanted,
    "version_mismatch": VersionMismatch,
    "key_absent": KeyAbsent,
    "value_not_integer": ValueNotInteger,
    "fill_superseded": FillSuperseded,
    "readers_full": ReadersFull,
    "tag_not_shared": TagNotShared,
    "operation_refused": OperationRefused,
    "store_unavailable": StoreUnavailable,
    "store_busy": StoreBusy,
    "store_loading": StoreLoading,
    "store_out_of_memory": StoreOutOfMemory,
    "store_nearly_full": StoreNearlyFull,
    "long_lease_refused": LongLeaseRefused,
    "store_read_only": StoreReadOnly,
    "store_too_few_replicas": StoreTooFewReplicas,
    "store_disk_failed": StoreDiskFailed,
    "store_unsettled": StoreUnsettled,
    "store_refused": StoreRefused,
    "store_rights_missing": StoreRightsMissing,
    "outcome_unknown": OutcomeUnknown,
    "store_unblessed": StoreUnblessed,
    "node_removed": NodeRemoved,
    "node_moved": NodeMoved,
    "node_disk_changed": NodeDiskChanged,
    "cluster_foreign": ClusterForeign,
    "generation_delayed": GenerationDelayed,
    "generation_exhausted": GenerationExhausted,
    "fence_missing": FenceMissing,
    "clock_ahead": ClockAhead,
    "fence_stale": FenceStale,
    "key_missing": KeyMissing,
    "key_unknown": KeyUnknown,
    "key_expired": KeyExpired,
    "keys_unconfirmed": KeysUnconfirmed,
    "scope_missing": ScopeMissing,
    "quota_exceeded": QuotaExceeded,
    "access_key_unknown": AccessKeyUnknown,
    "access_keys_full": AccessKeysFull,
    "tenant_unknown": TenantUnknown,
    "node_outdated": NodeOutdated,
    "not_committed": NotCommitted,
    "decision_unknown": DecisionUnknown,
    "disk_in_use": DiskInUse,
    "disk_not_registered": DiskNotRegistered,
    "failover_refused": FailoverRefused,
    "failover_may_lose_data": FailoverMayLoseData,
    "member_unknown": MemberUnknown,
    "member_behind": MemberBehind,
    "member_not_moved": MemberNotMoved,
    "member_not_replaced": MemberNotReplaced,
    "quorum_at_risk": QuorumAtRisk,
    "generation_moved": GenerationMoved,
    "script_set_unknown": ScriptSetUnknown,
    "script_set_not_installed": ScriptSetNotInstalled,
    "script_set_first": ScriptSetFirst,
    "script_set_invalid": ScriptSetInvalid,
    "script_set_too_large": ScriptSetTooLarge,
    "script_set_not_loaded": ScriptSetNotLoaded,
    "script_set_strands_data": ScriptSetStrandsData,
    "script_set_obsolete": ScriptSetObsolete,
    "script_takeover_pending": ScriptTakeoverPending,
    "script_set_moved": ScriptSetMoved,
    "script_absent": ScriptAbsent,
    "duty_stale": DutyStale,
    "raft_message_invalid": RaftMessageInvalid,
    "raft_stranger": RaftStranger,
    "raft_disk_replaced": RaftDiskReplaced,
    "internal_error": InternalError,
}
