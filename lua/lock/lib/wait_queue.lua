-- The wait queue of a lock: who waits, and the notices for their nodes. Functions take a lock as a table with its keys.
local Clock = require("lib.clock")

local WaitQueue = {}

-- How long a turn may stay unused, and how long the notice of it is kept for the node.
WaitQueue.turn_ms, WaitQueue.notice_keep_ms = 2000, 60000

-- Sentinel values of turn_ends_at. not_notified: the request has not been notified of a turn yet. has_responded: it has
-- responded, and waits for its turn in the queues of other locks, for as long as its session lasts.
WaitQueue.not_notified, WaitQueue.has_responded = "0", "1"

-- Two fields of the hash `waiter_info` are not requests. This one has the latest time at which the nodes with waiting requests
-- will check the lock again. They were given this time when they last checked, and are notified if the lock becomes free earlier.
WaitQueue.next_check_field = ""
-- This one exists while requests for a semaphore wait: it has their limit and their number.
local limit_field = "limit"

-- Takes the place of a request's value that Redis has evicted. Its session never exists.
WaitQueue.evicted_waiter = "0 exclusive 0 0  "

-- A waiting request. Its score in the sorted set `waiters` is its place in the queue. The hash `waiter_info` has, under its id:
--   <session> <mode> <permits> <turn_ends_at> <fingerprint> <owner>
-- session: of its node; the request waits for as long as the session lasts
-- mode: exclusive, shared, semaphore, or upgrade: an upgrade of a shared hold comes before all other requests
-- permits: of a semaphore, else 0
-- fingerprint: of the request
--
-- A request for several locks of the partition has the same id in all their queues.
function WaitQueue.parse_waiter(info)
  return string.match(info, "^(%x+) (%l+) (%d+) (%d+) (%S*) (.*)$")
end

function WaitQueue.write_waiter(lock, waiter, session, mode, permits, turn_ends_at, fingerprint, owner)
  local info = session .. " " .. mode .. " " .. permits .. " " .. turn_ends_at .. " " .. fingerprint .. " " .. owner
  redis.call("HSET", lock.waiter_info, waiter, info)
end

-- The limit and the number of the waiting requests for a semaphore. While they wait, the semaphore keeps this limit.
function WaitQueue.waiting_limit(lock)
  local limit, number = string.match(redis.call("HGET", lock.waiter_info, limit_field) or "", "^(%d+) (%d+)$")
  return tonumber(limit), tonumber(number or 0)
end

-- Counts a further waiting request for a semaphore.
function WaitQueue.count_semaphore_waiter(lock, limit)
  local _, number = WaitQueue.waiting_limit(lock)
  redis.call("HSET", lock.waiter_info, limit_field, limit .. " " .. (number + 1))
end

-- Puts a request at the end of the queue. Returns the id of the one before it; empty if there is none. The score is the time in
-- microseconds, but always behind the last request. So a place is never used twice, and the youngest request can be recognized.
function WaitQueue.join(lock, waiter)
  local last = redis.call("ZRANGE", lock.waiters, -1, -1, "WITHSCORES")
  local last_waiter, last_place = last[1] or "", last[2] or 0
  local ms_digits, us_of_second = Clock.now_digits()
  local now_us = ms_digits .. string.sub(us_of_second, -3)
  redis.call("ZADD", lock.waiters, string.format("%.0f", math.max(last_place + 1, now_us)), waiter)
  return last_waiter
end

-- Keeps a node's waiting requests for session_ms from now, or longer if the node renews its session.
function WaitQueue.keep_session(lock, session, session_ms, now_ms)
  redis.call("ZADD", lock.sessions, now_ms + session_ms, session)
  redis.call("PEXPIRE", lock.sessions, session_ms)
end

-- If all nodes with waiting requests die, the queue expires when the longest wait would have ended.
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

-- A notice for the node of a waiting request, in the partition's hash `granted` under "<waiter> <lock>" until the node has
-- acted on it. It has the time until which the turn may stay unused, the session, and, if the wait was ended, the reason (see
-- lock.end_deadlocked_wait).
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

-- Removes the notice: the request has responded or left.
function WaitQueue.forget_notice(lock, waiter)
  redis.call("HDEL", lock.granted, waiter .. " " .. lock.hold)
end

return WaitQueue
