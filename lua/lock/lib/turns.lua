-- Turns in the wait queue of a lock, and when the nodes with waiting requests check the lock again. A turn reserves the lock for a
-- notified request until it acquires the lock or `turn_ms` have passed.
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Tokens = require("lib.tokens")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local WaitQueue = require("lock.lib.wait_queue")

local Turns = {}

-- How many requests one hand-over may count as holders, notify, and remove.
local turns_max, notified_max, removed_max = 1000, 100, 1000

-- Whether the shared holder that waits for an upgrade is the last one; if not, also returns when it may be. True also when
-- there is no shared hold left to upgrade: the node learns that from its next call.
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

-- Counts a request whose turn it is as a holder of the lock, which reserves capacity for it.
local function reserve_capacity(lock, state, mode, permits)
  if not state.mode and mode == "semaphore" then
    redis.call("UNLINK", lock.hold, lock.readers, lock.reader_holds) -- holds that ended
    state.taken, state.limit = 0, WaitQueue.waiting_limit(lock)
  end
  state.mode = mode == "upgrade" and "exclusive" or mode
  state.live = state.live + 1
  state.reserved = (state.reserved or 0) + permits
end

-- Notifies the requests whose turn it is: the first in the queue, all readers at its head together, or as many requests as a
-- semaphore has permits for. Their nodes then take the lock with lock.wait. No request overtakes the first one, so none
-- starves: no reader passes a waiting writer, and no request for few permits passes one for many. Requests whose session ended,
-- or that did not respond in time, are removed. `requester`: the waiting request that made this call, if any; it needs no notice.
-- Returns three values: how many requests were notified; when to check again, if that is before the last hold ends; whether it
-- is the turn of `requester`.
function Turns.hand_over(lock, now_ms, wake_channel, requester)
  local state = Hold.state_of(lock, now_ms)
  local rank = 0 -- of the next request; all before it have a turn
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
    -- If somebody deleted the record of a request, it counts as one of a session that does not exist, and is removed.
    local info = redis.call("HGET", lock.waiter_info, waiter) or WaitQueue.evicted_waiter
    local session, mode, permits, turn_ends_at, fingerprint, owner = WaitQueue.parse_waiter(info)
    -- A request loses its place when its session ends, or a turn to which it has not responded.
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

-- When the last node checks a lock again (see WaitQueue.next_check_field). Differences below the slack are ignored, so that small
-- differences between clock readings cause no messages.
local check_slack_ms = 50
local function next_check_at(lock)
  return tonumber(redis.call("HGET", lock.waiter_info, WaitQueue.next_check_field) or 0)
end

-- Records when nodes check the lock again, if that is later than the recorded time.
function Turns.record_next_check(lock, ends_at)
  if ends_at > next_check_at(lock) + check_slack_ms then
    redis.call("HSET", lock.waiter_info, WaitQueue.next_check_field, string.format("%.0f", ends_at))
  end
end

-- Wakes the nodes with waiting requests if the lock will be free before they check it again.
function Turns.wake_if_sooner(lock, wake_channel, ends_at)
  if ends_at + check_slack_ms < next_check_at(lock) then
    redis.call("HSET", lock.waiter_info, WaitQueue.next_check_field, string.format("%.0f", ends_at))
    redis.pcall("PUBLISH", wake_channel, lock.hold)
  end
end

-- Call this after a hold has ended or a waiting request has left. Notifies the requests whose turn it is, unless a quarantine
-- runs. Nodes check again when the last hold ends, and are woken if they must check earlier. For a semaphore, they check when
-- the first hold ends.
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
