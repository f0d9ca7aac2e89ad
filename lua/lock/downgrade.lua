--- lock.downgrade: convert an exclusive hold to a shared one, and notify the readers at the head of the queue.
-- Promises: the lock is held without a gap. The hold keeps its token and the remaining time of its lease.
-- KEYS: fence lock lock_events outcome?
-- ARGV:
--   owner: holder of the lock
--   token: token of the exclusive hold
-- Replies:
--   OK (from lock/lib/grant): the hold is shared now. The reply has its token and the rest of its lease
--   LOCK_NOT_HELD: this owner does not hold the lock
--   TOKEN_STALE: this owner's hold has another token
--   LOCK_MODE_MISMATCH mode:text: the hold is not an exclusive one
--   LOCK_QUARANTINE left_ms: Redis lost data after this hold was granted, so the hold may have ended
-- Complexity: O(log h + log w) with h holders and w waiting requests; bounded like lock.release
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local TimeBound = require("lib.time_bound")
local Tokens = require("lib.tokens")
local ChangeHold = require("lock.lib.change_hold")
local Events = require("lock.lib.events")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")
local Turns = require("lock.lib.turns")

local installed = redis.call("GET", KEYS.fence)
local refusal, first_outcome = Idempotency.begin_request(installed, ARGV.fence, KEYS.outcome, ARGV.fingerprint)
refusal = refusal or TimeBound.refusal(ARGV.latest_ms)
if refusal then
  return refusal
end
refusal = Tokens.refuse_unproven(ARGV.token, ARGV.fence, KEYS.tokens)
if refusal then
  return refusal
end
local lock, owner, now_ms = KEYS.lock, ARGV.owner, Clock.now_ms()
local own = Hold.find(lock, owner)
if not own then
  return { LOCK_NOT_HELD }
end
if not Hold.has_token(own, ARGV.token) then
  return { TOKEN_STALE }
end
own.expires_in_ms = math.max(Lease.left_ms(lock, own), 1)
-- The retry of a successful downgrade only reports the hold as it is now.
if first_outcome then
  return Grant.reply_of_holds({ own }, now_ms)
end
if own.mode ~= "exclusive" then
  return { LOCK_MODE_MISMATCH, own.mode }
end

Memory.ignore_maxmemory(KEYS.tokens)
own.mode, own.now_ms = "shared", now_ms
ChangeHold.write(lock, owner, own)
Events.record(KEYS.lock_events, "renewed", lock.hold, owner, own.token, "shared", "ttl_ms", Lease.client_ms(own.expires_in_ms))
Turns.pass_on(lock, own.mode, ARGV.fence, ARGV.wake_channel)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, Grant.reply_of_holds({ own }, now_ms))
