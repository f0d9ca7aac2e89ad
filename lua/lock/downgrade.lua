--- lock.downgrade: convert an exclusive hold to a shared one, and notify the readers at the head of the queue.
-- Promises: the lock is held without a gap. The hold keeps its token and the remaining time of its lease.
-- KEYS: fence wait_queue lock_events outcome?
-- ARGV:
--   owner: holder of the lock
--   token: of the exclusive hold
-- Replies:
--   LOCK_NOT_HELD: this owner does not hold the lock
--   TOKEN_STALE: this owner's hold has another token
--   LOCK_MODE_MISMATCH mode:text: the hold is not an exclusive one
--   LOCK_QUARANTINE left_ms: Redis lost data, so what it shows of an older generation proves nothing
-- Complexity: O(log h + log w) with h holders and w waiting requests; bounded like lock.release
--- @use lib/clock, lib/idempotency, lib/memory, lib/tokens, lock/lib/change_hold, lock/lib/events, lock/lib/grant, lock/lib/hold
--- @use lock/lib/lease, lock/lib/turns
local installed = redis.call("GET", KEYS.fence)
local refusal, first_outcome = begin_request(installed, ARGV.fence, KEYS.outcome, ARGV.fingerprint)
if refusal then
  return refusal
end
refusal = refuse_unproven(ARGV.token, ARGV.fence, KEYS.tokens)
if refusal then
  return refusal
end
local lock, owner, now_ms = KEYS.wait_queue, ARGV.owner, redis_now_ms()
local own = find_hold(lock, owner)
if not own then
  return { LOCK_NOT_HELD }
end
if not has_token(own, ARGV.token) then
  return { TOKEN_STALE }
end
own.expires_in_ms = math.max(lease_left(lock, own), 1)
if first_outcome then
  return reply_of_holds({ own }, now_ms)
end
if own.mode ~= "exclusive" then
  return { LOCK_MODE_MISMATCH, own.mode }
end

ignore_maxmemory(KEYS.tokens)
own.mode, own.now_ms = "shared", now_ms
write_hold(lock, owner, own)
record_event(KEYS.lock_events, "renewed", lock.hold, owner, own.token, "shared", "ttl_ms", client_ms(own.expires_in_ms))
pass_on(lock, own.mode, ARGV.fence, ARGV.wake_channel)
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply_of_holds({ own }, now_ms))
