-- The fast path of queue.consume, which delivers one message of a topic without settings: PlainConsume.pop takes the oldest id, and
-- PlainConsume.deliver hides its message from other consumers. Redis defines a function anew in each call of a script, so the
-- split makes polling an empty topic cheaper. queue/lib/storage/record describes what is stored.
--
-- `special` is false for a plain topic. A special topic may also have waiting consumers, and messages with attributes
-- such as a priority (see queue/lib/storage/queue). For such a topic, it is a table with the Redis keys waiting_consumers, urgent
-- and removed, and with the script's argument consumer_id.
local Clock = require("lib.clock")
local Fence = require("lib.fence")
local Receipt = require("queue.lib.delivery.receipt")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Record = require("queue.lib.storage.record")

local PlainConsume = {}

-- Pops the id of the oldest ready message. Returns nothing if the consume needs another path. Otherwise returns the time in
-- ms, the microseconds of its second, the end of the visibility timeout, and the id, which is false if no message is ready.
function PlainConsume.pop(due, ready, visibility_ms, special)
  local due_score = redis.call("ZSCORE", due, ready)
  if not due_score or due_score == "inf" then
    return -- the topic has no due time yet, and the general path sets one
  end
  local now_ms, us = Clock.now_digits()
  local due_at, ends_at = due_score + 0, now_ms + visibility_ms -- arithmetic converts a string without a call of tonumber
  -- The due time must be in the future, so that no work is due now. It must also be no later than this delivery's timeout, so
  -- that it needs no update.
  local may_pop = due_at > now_ms + 0 and due_at <= ends_at
  if may_pop and special then -- rare
    may_pop =
      WaitingConsumers.may_take_head(special.waiting_consumers, special.urgent, special.removed, special.consumer_id, now_ms)
  end
  if may_pop then
    return now_ms, us, ends_at, redis.call("LPOP", ready)
  end
end

-- Records the delivery of a popped message, and returns the reply and the delivery's name, `attempt.time`. Returns nothing if the
-- consume needs another path.
function PlainConsume.deliver(ready, messages, inflight, id, consumer, fence, now_ms, us, ends_at, special)
  local delivery_field = Record.delivery_field .. id
  local stored = redis.call("HMGET", messages, id, delivery_field)
  local record, previous_delivery = stored[1], stored[2]
  local priority, expires_at, key
  if special then -- rare
    if record then
      priority, expires_at, key = Record.attributes_of(record)
    end
    if previous_delivery or record and expires_at > 0 then
      -- The message may have expired, or may have to be delivered alone. Put it back, and let the general path decide.
      redis.call("LPUSH", ready, id)
      return
    end
  end
  if not record then
    return -- the id is left over from a partial loss of data, and another path takes the next message
  end

  local generation = string.match(fence, Fence.generation_pattern)
  -- The 0 is expires_at: a message that can expire has left this path above.
  local delivery_record, delivery, attempt =
    Record.begin_delivery(previous_delivery, now_ms, us, consumer, generation, priority, 0, key)
  if special and special.consumer_id ~= "" then
    redis.call("ZREM", special.waiting_consumers, special.consumer_id)
  end
  redis.call("HSET", messages, delivery_field, delivery_record)
  redis.call("ZADD", inflight, ends_at, id)
  return { OK, id, Receipt.build(generation, delivery, id), attempt, record }, delivery
end

return PlainConsume
