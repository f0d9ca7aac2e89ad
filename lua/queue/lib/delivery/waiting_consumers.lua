-- The wait queue of consumers that found no message and are long polling. It is the sorted set `waiting_consumers`.
--
-- A member is `session:number`, where the session identifies the consumer's node and expires unless that node renews it. A
-- positive score is the consumer's position in the wait queue. A negative score marks a woken consumer, and is the negated time
-- until which one message is reserved for it.
--
-- A wake-up delivers nothing. The node must fetch the message with queue.consume, and if it is late, the next consumer is woken.
local Due = require("queue.lib.storage.due")
local Queue = require("queue.lib.storage.queue")

local WaitingConsumers = {}

local wake_ms, woken_max, skipped_max = 1000, 1000, 1000
local wait_ms_max = 120000 -- no consumer waits longer than this

local session_pattern = "^%x+"

-- The position around which an empty wait queue starts. It is large because consumers also join at the front, and positions must
-- stay positive.
local middle_position = 1000000000000

-- Returns how many messages are reserved for woken consumers.
function WaitingConsumers.kept_for_woken(queue)
  return redis.call("ZCOUNT", queue.waiting_consumers, "-inf", "(-" .. queue.now_ms)
end

-- Returns whether a consumer may simply pop the list `ready` of a queue without settings. The head of the list must be the next
-- message, so there must be no priorities or removed messages. A waiting consumer must also have been woken. Any other consumer
-- may pop only if nobody waits.
function WaitingConsumers.may_take_head(waiting_consumers, urgent, removed, consumer_id, now_ms)
  if consumer_id == "" then
    return redis.call("EXISTS", waiting_consumers, urgent, removed) == 0
  end
  local was_woken = (redis.call("ZSCORE", waiting_consumers, consumer_id) or 0) + now_ms < 0
  return was_woken and redis.call("EXISTS", urgent, removed) == 0
end

-- Makes the partition owner process the queue when the rate limit permits the next delivery. No publish or ack need happen at
-- that time, so nothing else would wake the waiting consumers.
function WaitingConsumers.schedule_wake_for_rate(queue)
  local at = Queue.rate_permits_at(queue)
  if at < math.huge then
    Due.process_by(queue, at)
  end
end

-- Wakes one consumer for each deliverable message that is not yet reserved. It drops consumers whose session has expired.
function WaitingConsumers.wake(queue)
  local has_waiting_consumers = queue.packed_settings and redis.call("EXISTS", queue.waiting_consumers) == 1
  if not has_waiting_consumers then
    return
  end
  local now_ms = queue.now_ms
  local free, woken, skipped = Queue.deliverable(queue) - WaitingConsumers.kept_for_woken(queue), 0, 0
  while woken < math.min(free, woken_max) and skipped < skipped_max do
    local first = redis.call("ZRANGEBYSCORE", queue.waiting_consumers, 1, "+inf", "LIMIT", 0, 1)[1]
    if not first then
      break
    end
    local session = string.match(first, session_pattern)
    local has_session_expired = tonumber(redis.call("ZSCORE", queue.sessions, session) or 0) <= now_ms
    if has_session_expired then
      redis.call("ZREM", queue.waiting_consumers, first)
      skipped = skipped + 1
    else
      redis.call("ZADD", queue.waiting_consumers, -(now_ms + wake_ms), first)
      redis.pcall("PUBLISH", Due.wake_channel_of(queue.due) .. ":" .. session, first)
      woken = woken + 1
    end
  end
  if woken > 0 then
    Due.process_by(queue, now_ms + wake_ms)
  else
    WaitingConsumers.schedule_wake_for_rate(queue)
  end
end

-- Updates the wait queue after a consumer has asked for messages. `consumer_id` is empty for a consumer that does not wait.
--
-- The consumer leaves if it got a message, or if `session_ms` is 0. Otherwise its node's session is renewed for `session_ms`, and
-- it joins at the back or keeps its position. A consumer that was woken but got nothing moves to the front.
function WaitingConsumers.settle(queue, consumer_id, session_ms, has_taken)
  if consumer_id == "" then
    return
  end
  local stops_waiting = has_taken or session_ms == 0
  if stops_waiting then
    if redis.call("ZREM", queue.waiting_consumers, consumer_id) == 1 and not has_taken then -- rare
      WaitingConsumers.wake(queue)
    end
    return
  end
  Queue.mark_special(queue)
  redis.call("ZADD", queue.sessions, queue.now_ms + session_ms, string.match(consumer_id, session_pattern))
  redis.call("PEXPIRE", queue.sessions, session_ms)
  local score = tonumber(redis.call("ZSCORE", queue.waiting_consumers, consumer_id) or 0)
  local was_woken, is_joining = score < 0, score == 0
  if was_woken then
    local first = redis.call("ZRANGEBYSCORE", queue.waiting_consumers, 1, "+inf", "WITHSCORES", "LIMIT", 0, 1)[2]
    redis.call("ZADD", queue.waiting_consumers, (first or middle_position + 1) - 1, consumer_id)
  elseif is_joining then
    local last = redis.call("ZREVRANGEBYSCORE", queue.waiting_consumers, "+inf", 1, "WITHSCORES", "LIMIT", 0, 1)[2]
    redis.call("ZADD", queue.waiting_consumers, (last or middle_position) + 1, consumer_id)
  end
  redis.call("PEXPIRE", queue.waiting_consumers, wait_ms_max)
  Due.process_by(queue, math.min(queue.now_ms + wait_ms_max, Queue.rate_permits_at(queue)))
end

return WaitingConsumers
