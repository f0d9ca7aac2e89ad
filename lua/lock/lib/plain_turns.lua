-- Fast paths for the most common wait queue: the lock and the first waiting request are exclusive, and no hold is guarded against
-- eviction. A turn reserves the free lock for a waiting request until its node claims it.
--
-- These functions have the same effect as the general code in lock/lib/turns, with half the Redis commands and fewer functions to
-- define. tests/server/lock/operations/test_wait_queue_fast_path.py compares the two.
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")
local Turns = require("lock.lib.turns")
local WaitQueue = require("lock.lib.wait_queue")

local PlainTurns = {}

-- Gives the first waiting request its turn at a free lock, unless it has it already, and returns when the turn ends. If there is
-- no such exclusive request, or its turn or session has expired, it changes and returns nothing: use the general code then.
function PlainTurns.give(lock, now_ms, wake_channel)
  local waiter = redis.call("ZRANGE", lock.waiters, 0, 0)[1]
  local session, mode, permits, turn_ends_at, fingerprint, owner =
    WaitQueue.parse_waiter(waiter and redis.call("HGET", lock.waiter_info, waiter) or "")
  if mode ~= "exclusive" then
    return
  end
  local ends_at = turn_ends_at == WaitQueue.not_notified and now_ms + WaitQueue.turn_ms or turn_ends_at + 0
  ends_at = math.min(ends_at, redis.call("ZSCORE", lock.sessions, session) or 0)
  if ends_at <= now_ms then -- also true for the sentinel WaitQueue.has_responded
    return
  end
  if turn_ends_at == WaitQueue.not_notified then
    WaitQueue.write_waiter(lock, waiter, session, mode, permits, string.format("%.0f", ends_at), fingerprint, owner)
    WaitQueue.notify(lock, waiter, session, "", now_ms, wake_channel)
  end
  return ends_at
end

-- Grants a free lock to the request whose turn it is. `token` is the current value of the token counter.
function PlainTurns.take(lock, waiter, owner, token, ttl_ms, now_ms, wake_channel)
  local expires_in_ms = Lease.redis_ms(ttl_ms)
  WaitQueue.forget_notice(lock, waiter)
  redis.call("ZREM", lock.waiters, waiter)
  redis.call("HDEL", lock.waiter_info, waiter)
  redis.call("INCR", lock.tokens)
  redis.call("PSETEX", lock.hold, expires_in_ms, Hold.exclusive_prefix .. token .. " " .. ttl_ms .. Hold.without_details .. owner)
  WaitQueue.forget_if_empty(lock)
  Turns.wake_if_sooner(lock, wake_channel, now_ms + expires_in_ms)
end

return PlainTurns
