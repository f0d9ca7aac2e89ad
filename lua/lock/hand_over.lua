--- lock.hand_over: after a hold has ended, notify the next request in the queue, or report how long the lock is still held.
-- Promises: the same as lock.release, but it ends no hold. Nodes that would check the lock only after it becomes free are notified
--   to check earlier.
-- KEYS: fence lock
-- Replies:
--   OK left_ms waiters: check again after left_ms, when the hold or the turn that blocks the next request ends. waiters is the
--     number of waiting requests
-- Complexity: O(log h + log w) with h holders and w waiting requests; bounded like lock.release

-- No script runs when a lease expires, so a node with waiting requests calls this when it expects the lock to be free. The next
-- request then gets a turn: a short time in which the lock is reserved for it (see lock/lib/turns).
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Memory = require("lib.memory")
local Tokens = require("lib.tokens")
local Hold = require("lock.lib.hold")
local Turns = require("lock.lib.turns")

local lock, wake_channel = KEYS.lock, ARGV.wake_channel
local begins_in_ms = Tokens.grants_begin_in_ms(redis.call("GET", lock.tokens), CounterLoss.first_count(ARGV.fence))
if not begins_in_ms then
  return { FENCE_MISSING }
end
Memory.ignore_maxmemory(KEYS.tokens)
local now_ms = Clock.now_ms()
local notified, recheck_at = 0, nil
if begins_in_ms == 0 then
  notified, recheck_at = Turns.hand_over(lock, now_ms, wake_channel)
end
local ends_at = math.max(recheck_at or Hold.held_until(lock, now_ms), now_ms + begins_in_ms)
local waiting = redis.call("ZCARD", lock.waiters)
if waiting > 0 then
  -- If a request got its turn just now, the other nodes need not be woken. That turn stays unused only if the request's node has
  -- died, and they learn of that from lock.renew_session.
  if notified == 0 and begins_in_ms == 0 then
    Turns.wake_if_sooner(lock, wake_channel, ends_at)
  end
  Turns.record_next_check(lock, ends_at)
end
return { OK, ends_at - now_ms, waiting }
