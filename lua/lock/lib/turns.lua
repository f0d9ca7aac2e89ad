-- Passes a lock on to the requests in its wait queue (see lock/lib/wait_queue).
--
-- A release does not grant the lock to the next request directly. It gives that request a turn, which reserves the lock for up to
-- WaitQueue.turn_ms, and notifies the request's node. The node then claims the lock with lock.wait. So a node that has died
-- blocks the lock only for a turn, and not for a whole lease.
--
-- No script runs when a lease or a turn expires. So nodes with waiting requests set a timer for that moment and call
-- lock.hand_over. This module records when they will do so, and wakes them if they must check earlier.
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Tokens = require("lib.tokens")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local WaitQueue = require("lock.lib.wait_queue")

local Turns = {}

-- Limits on the work of one hand-over: the most requests that it counts as having a turn, notifies, and removes.
local turns_max, notified_max, removed_max = 1000, 100, 1000

-- Whether an owner that waits for an upgrade is the only shared holder left. If not, also returns when to check again. It is also
-- true if the owner's shared hold has ended, so that its node is notified and gets the refusal from lock.upgrade.
local function is_last_reader(lock, state, owner, now_ms)
  local own_ends_at = Hold.ends_of_reader(lock, owner)
  if state.mode ~= "shared" or state.live == 1 or own_ends_at <= now_ms then
    return true
  end
  local last_two = redis.call("ZRANGE", lock.readers, -2, -1, "WITHSCORES")
  local _, previous_ends_at, last_reader, last_ends_at = unpack(last_two, 1, 4)
  local others_end_at = last_reader == owner and previous_ends_at or last_ends_at
  return false, math.min(own_ends_at, tonumber(others_end_at))
end

-- Counts a request that has a turn as a holder in `state`, so that the requests behind it cannot get the same capacity.
local function reserve_capacity(lock, state, mode, permits)
  if not state.mode and mode == "semaphore" then
    -- The semaphore is free, so these keys can only contain expired holds.
    redis.call("UNLINK", lock.hold, lock.readers, lock.reader_holds)
    state.taken, state.limit = 0, WaitQueue.waiting_limit(lock)
  end
  state.mode = mode == "upgrade" and "exclusive" or mode
  state.live = state.live + 1
  state.reserved = (state.reserved or 0) + permits
end

-- Gives turns to the requests at the head of the queue, and notifies their nodes. Those are one exclusive request, consecutive
-- shared requests, or as many requests as a semaphore has permits for. It stops at the first request that does not fit, so that
-- none starves: no reader overtakes a writer, and no request for few permits overtakes one for many.
--
-- The optional `requester` is the id of the waiting request that made this call, which needs no notification. The results are:
-- 1. The number of requests that were notified.
-- 2. The time at which to check again, or nil if that is when the last hold ends.
-- 3. Whether it is the turn of `requester`.
function Turns.hand_over(lock, now_ms, wake_channel, requester)
  local state = Hold.state_of(lock, now_ms)
  -- The rank of the next request to examine. All requests before it have a turn.
  local rank = 0
  local notified, removed = 0, 0
  local recheck_at
  while state.mode ~= "exclusive" and rank < turns_max do
    local waiter = redis.call("ZRANGE", lock.waiters, rank, rank)[1]
    if not waiter then
      break
    end
    if notified == notified_max or removed == removed_max then
      recheck_at = now_ms -- there is more to do: check again at once
      break
    end
    -- A request whose record was evicted or deleted gets a session that does not exist, so it is removed below.
    local info = redis.call("HGET", lock.waiter_info, waiter) or WaitQueue.evicted_waiter
    local session, mode, permits, turn_ends_at, fingerprint, owner = WaitQueue.parse_waiter(info)
    -- A request is removed when its node's session expires, or when its turn expires without a response.
    local ends_at = tonumber(redis.call("ZSCORE", lock.sessions, session) or 0)
    if turn_ends_at ~= WaitQueue.not_notified and turn_ends_at ~= WaitQueue.has_responded then
      ends_at = math.min(ends_at, tonumber(turn_ends_at))
    end
    if ends_at <= now_ms then
      WaitQueue.leave(lock, waiter, mode)
      removed = removed + 1
    else
      local has_room, room_at
      if mode == "upgrade" then
        has_room, room_at = is_last_reader(lock, state, owner, now_ms)
      else
        has_room, room_at = Grant.try_make_room(lock, state, mode, permits + (state.reserved or 0), owner, now_ms)
      end
      if not has_room then
        recheck_at = recheck_at or room_at
        break
      end
      if waiter == requester then
        return notified, nil, true
      end
      if turn_ends_at == WaitQueue.not_notified then
        ends_at = math.min(ends_at, now_ms + WaitQueue.turn_ms)
        WaitQueue.write_waiter(lock, waiter, session, mode, permits, string.format("%.0f", ends_at), fingerprint, owner)
        WaitQueue.notify(lock, waiter, session, "", now_ms, wake_channel)
        notified = notified + 1
      end
      recheck_at = math.min(recheck_at or ends_at, ends_at)
      reserve_capacity(lock, state, mode, permits)
      rank = rank + 1
    end
  end
  if removed > 0 then
    WaitQueue.forget_if_empty(lock)
  end
  return notified, recheck_at, false
end

-- Times of the next check that differ by no more than this count as equal, so that clock jitter wakes no nodes.
local check_slack_ms = 50
-- The latest time at which a node plans to check the lock again, or 0 (see WaitQueue.next_check_field).
local function next_check_at(lock)
  return tonumber(redis.call("HGET", lock.waiter_info, WaitQueue.next_check_field) or 0)
end

-- Records that a node will check the lock again at `ends_at`, if that is later than the recorded time.
function Turns.record_next_check(lock, ends_at)
  if ends_at > next_check_at(lock) + check_slack_ms then
    redis.call("HSET", lock.waiter_info, WaitQueue.next_check_field, string.format("%.0f", ends_at))
  end
end

-- Wakes the nodes with waiting requests if the lock may be free at `ends_at`, before their planned check.
function Turns.wake_if_sooner(lock, wake_channel, ends_at)
  if ends_at + check_slack_ms < next_check_at(lock) then
    redis.call("HSET", lock.waiter_info, WaitQueue.next_check_field, string.format("%.0f", ends_at))
    redis.pcall("PUBLISH", wake_channel, lock.hold)
  end
end

-- Advances the queue after a hold has ended or a waiting request has left. `ended_mode` is the mode of that hold, or nil. It does
-- nothing in a quarantine, when no lock may be granted (see lib/tokens).
--
-- If no request gets a turn, the lock may still become free sooner than the nodes expect, so they are woken. That is unnecessary
-- for a semaphore, because nodes already check it when its first hold expires.
function Turns.pass_on(lock, ended_mode, fence, wake_channel)
  if redis.call("EXISTS", lock.waiters) == 0 then
    return
  end
  if Tokens.grants_begin_in_ms(redis.call("GET", lock.tokens), CounterLoss.first_count(fence)) ~= 0 then
    return
  end
  local now_ms = Clock.now_ms()
  local notified, recheck_at = Turns.hand_over(lock, now_ms, wake_channel)
  local is_unfinished = recheck_at == now_ms
  if is_unfinished or (notified == 0 and ended_mode ~= "semaphore") then
    Turns.wake_if_sooner(lock, wake_channel, recheck_at or Hold.held_until(lock, now_ms))
  end
end

return Turns
