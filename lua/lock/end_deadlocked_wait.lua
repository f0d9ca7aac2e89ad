--- lock.end_deadlocked_wait: end one wait that is part of a deadlock, and send the reason to its node.
-- Promises: the wait ends only if the request still has the same score in the queue, and the same hold or waiting request still
--   blocks it. A request that was granted meanwhile is never ended. The next request in the queue gets the lock if there is room.
-- KEYS: fence lock lock_events
-- ARGV:
--   waiter: id of the waiting request, hexadecimal
--   place: its score in the queue, from lock.blockers
--   blocker: what blocks it: the owner of a hold, or the id of a waiting request ahead of it
--   token?: token of the blocking hold; empty = the blocker is a waiting request
--   why: reason that its node receives, without spaces
-- Replies:
--   OK waited_ms: the wait ended after this time; -1 = nothing was done, because the request no longer waits there
-- Complexity: O(log h + log w) with h shared holders and w waiting requests; bounded like lock.release

-- Called when deadlock detection has found a cycle and chosen the request that must fail. It read the locks in separate calls of
-- lock.blockers, so its view may be out of date. This script therefore checks again that the request is blocked.
local Clock = require("lib.clock")
local Events = require("lock.lib.events")
local Hold = require("lock.lib.hold")
local Turns = require("lock.lib.turns")
local WaitQueue = require("lock.lib.wait_queue")

local lock, now_ms = KEYS.lock, Clock.now_ms()
local waiter, score, blocker, token, why, wake_channel =
  ARGV.waiter, ARGV.place, ARGV.blocker, ARGV.token, ARGV.why, ARGV.wake_channel
-- Whether the request is in the queue, and the session of its node has not expired (see lock/lib/wait_queue).
local function is_waiting(waiter_id)
  local info = redis.call("HGET", lock.waiter_info, waiter_id)
  return info and tonumber(redis.call("ZSCORE", lock.sessions, (WaitQueue.parse_waiter(info))) or 0) > now_ms
end
local current_score = redis.call("ZSCORE", lock.waiters, waiter)
local because_of = blocker
local is_blocked
if token == "" then
  local ahead = redis.call("ZSCORE", lock.waiters, blocker)
  is_blocked = ahead and tonumber(ahead) < tonumber(score) and is_waiting(blocker)
  if is_blocked then
    local _, _, _, _, _, blocking_owner = WaitQueue.parse_waiter(redis.call("HGET", lock.waiter_info, blocker))
    because_of = blocking_owner
  end
else
  local held = Hold.find(lock, blocker)
  is_blocked = held and held.token == token
end
if not (is_blocked and current_score and tonumber(current_score) == tonumber(score) and is_waiting(waiter)) then
  return { OK, -1 }
end

local session, mode, _, _, _, owner = WaitQueue.parse_waiter(redis.call("HGET", lock.waiter_info, waiter))
WaitQueue.leave(lock, waiter, mode)
Events.record(KEYS.lock_events, "deadlock", lock.hold, owner, "0", mode, "because_of", because_of)
WaitQueue.notify(lock, waiter, session, why, now_ms, wake_channel)
WaitQueue.forget_if_empty(lock)
Turns.pass_on(lock, nil, ARGV.fence, wake_channel)
-- The score is the time at which the request joined the queue, in microseconds.
return { OK, math.max(0, now_ms - math.floor(score / 1000)) }
