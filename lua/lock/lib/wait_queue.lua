-- The stored format of a lock's wait queue, and of the notices to the nodes of waiting requests. `lock` is a table of the lock's
-- Redis keys, and `waiter` is the id of a waiting request.
--
-- Each request belongs to the session of its node, which the node renews with lock.renew_session. If the node dies, its session
-- expires and its requests are dropped. When a request can have the lock, it gets a turn: a short time in which the lock is
-- reserved for it (see lock/lib/turns).
local Clock = require("lib.clock")

local WaitQueue = {}

-- How long a node has to claim the lock in its request's turn, and how long notices are kept.
WaitQueue.turn_ms, WaitQueue.notice_keep_ms = 2000, 60000

-- Sentinel values of turn_ends_at. not_notified means that the request has no turn yet. has_responded means that a request for
-- several locks has its turn here, but waits for another lock. It keeps this turn for as long as its session lasts.
WaitQueue.not_notified, WaitQueue.has_responded = "0", "1"

-- Two fields of the hash `waiter_info` are not requests. This one has the latest time at which a node plans to check the lock
-- again. If the lock becomes free earlier, the nodes must be woken.
WaitQueue.next_check_field = ""
-- The other exists while requests for a semaphore wait. Its value is "<limit> <number of requests>".
local limit_field = "limit"

-- Stands in for a request's record that Redis has evicted. Its session never exists.
WaitQueue.evicted_waiter = "0 exclusive 0 0  "

-- Parses the record of a waiting request. The sorted set `waiters` orders the ids, and the hash `waiter_info` maps each id to
-- "<session> <mode> <permits> <turn_ends_at> <fingerprint> <owner>":
--   mode          exclusive, shared, semaphore or upgrade. An upgrade of a shared hold waits ahead of all other requests
--   permits       how many permits of a semaphore it wants, else 0
--   turn_ends_at  when its turn expires, or one of the sentinels above
--   fingerprint   a hash of the request, which detects a reused request id (see lib/idempotency)
--
-- A request for several locks of the partition has the same id in all their queues.
function WaitQueue.parse_waiter(info)
  return string.match(info, "^(%x+) (%l+) (%d+) (%d+) (%S*) (.*)$")
end

function WaitQueue.write_waiter(lock, waiter, session, mode, permits, turn_ends_at, fingerprint, owner)
  local info = session .. " " .. mode .. " " .. permits .. " " .. turn_ends_at .. " " .. fingerprint .. " " .. owner
  redis.call("HSET", lock.waiter_info, waiter, info)
end

-- Returns the semaphore limit that the waiting requests asked for (nil if none waits), and their number. The limit cannot change
-- while they wait.
function WaitQueue.waiting_limit(lock)
  local limit, number = string.match(redis.call("HGET", lock.waiter_info, limit_field) or "", "^(%d+) (%d+)$")
  return tonumber(limit), tonumber(number or 0)
end

-- Counts a further waiting request for a semaphore.
function WaitQueue.count_semaphore_waiter(lock, limit)
  local _, number = WaitQueue.waiting_limit(lock)
  redis.call("HSET", lock.waiter_info, limit_field, limit .. " " .. (number + 1))
end

-- Whether the request is in the sorted set `waiters`. Its record does not prove that, because Redis can evict the set alone.
function WaitQueue.has_position(lock, waiter)
  return redis.call("ZSCORE", lock.waiters, waiter) ~= false
end

-- Appends a request to the queue. Returns the id of the request before it, or "". The score is the time in microseconds, raised
-- if necessary to exceed the last request's score. So scores are unique, and also show which request is the youngest.
function WaitQueue.join(lock, waiter)
  local last = redis.call("ZRANGE", lock.waiters, -1, -1, "WITHSCORES")
  local last_waiter, last_score = last[1] or "", last[2] or 0
  local ms_digits, us_of_second = Clock.now_digits()
  local now_us = ms_digits .. string.sub(us_of_second, -3)
  redis.call("ZADD", lock.waiters, string.format("%.0f", math.max(last_score + 1, now_us)), waiter)
  return last_waiter
end

-- Makes a node's session, and with it the node's waiting requests, last for session_ms from now.
function WaitQueue.keep_session(lock, session, session_ms, now_ms)
  redis.call("ZADD", lock.sessions, now_ms + session_ms, session)
  redis.call("PEXPIRE", lock.sessions, session_ms)
end

-- Extends the queue's TTL to at least keep_ms. If all nodes die, the queue expires when the longest wait would have ended.
function WaitQueue.keep(lock, keep_ms)
  if redis.call("PTTL", lock.waiters) < keep_ms then
    redis.call("PEXPIRE", lock.waiters, keep_ms)
    redis.call("PEXPIRE", lock.waiter_info, keep_ms)
  end
end

-- Removes a request from the queue. The semaphore's limit is removed with the last request for it.
function WaitQueue.leave(lock, waiter, mode)
  redis.call("ZREM", lock.waiters, waiter)
  redis.call("HDEL", lock.waiter_info, waiter)
  if mode == "semaphore" then
    local limit, number = WaitQueue.waiting_limit(lock)
    if number > 1 then
      redis.call("HSET", lock.waiter_info, limit_field, limit .. " " .. (number - 1))
    else
      redis.call("HDEL", lock.waiter_info, limit_field)
    end
  end
end

function WaitQueue.forget_if_empty(lock)
  if redis.call("EXISTS", lock.waiters) == 0 then
    redis.call("DEL", lock.waiter_info)
  end
end

-- Parses a notice. A Pub/Sub message can be lost, so each notice is also stored in the partition's hash `granted` until the node
-- has acted on it. Its field is "<waiter> <hold key>", and its value "<turn_ends_at> <session> <why>". `why` is empty for a turn,
-- and otherwise the reason why the wait was ended (see lock.end_deadlocked_wait).
function WaitQueue.parse_notice(field, notice)
  local waiter, hold = string.match(field, "^(%S+) (.*)$")
  local turn_ends_at, session, why = string.match(notice, "^(%d+) (%x+) (%S*)$")
  return waiter, hold, turn_ends_at, session, why
end

-- Notifies the node of a waiting request that it is the request's turn, or why the wait was ended.
function WaitQueue.notify(lock, waiter, session, why, now_ms, wake_channel)
  local notice = string.format("%.0f %s %s", now_ms + WaitQueue.turn_ms, session, why)
  redis.call("HSET", lock.granted, waiter .. " " .. lock.hold, notice)
  redis.call("PEXPIRE", lock.granted, WaitQueue.notice_keep_ms)
  redis.pcall("PUBLISH", wake_channel .. ":" .. session, waiter .. " " .. why)
end

-- Removes a request's notice, once its node has responded or the request has left the queue.
function WaitQueue.forget_notice(lock, waiter)
  redis.call("HDEL", lock.granted, waiter .. " " .. lock.hold)
end

return WaitQueue
