-- Tracks the use of subscriptions, and detaches them from their topics. A subscription with the setting `idle_ms` is temporary:
-- the partition owner removes it when no consumer has used it for that long.
local Limits = require("limits")
local Due = require("queue.lib.storage.due")

local Subscription = {}

-- Restarts the idle time of a temporary subscription. Call this when a consumer asks for messages or ends a delivery.
function Subscription.record_use(queue)
  if queue.config.idle_ms then
    redis.call("HSET", queue.flow, "used_ms", queue.now_ms)
  end
end

-- Returns whether the partition owner should call queue.expire_subscription now, and when it should check again. That time is
-- math.huge unless the queue is a temporary subscription.
function Subscription.idle_state(queue)
  local config, now_ms = queue.config, queue.now_ms
  if not config.idle_ms then
    return false, math.huge
  end
  local ends_at = math.max(config.subscribed_ms, tonumber(redis.call("HGET", queue.flow, "used_ms") or 0)) + config.idle_ms
  local is_idle = ends_at <= now_ms
  if not is_idle and not config.is_leaving then
    return false, ends_at
  end
  return true, now_ms + math.min(config.idle_ms, 1000)
end

-- Detaches a subscription from its topic, so that it receives no more messages. It keeps its settings until queue.purge has
-- emptied it. `settings` is the Redis key of those settings, and `own` is their decoded value. `topic` has the topic's Redis keys
-- `settings`, `ready` and `due`.
function Subscription.leave_topic(topic, name, settings, own, now_ms)
  own.is_leaving = true
  redis.call("SET", settings, cmsgpack.pack(own))
  local packed = redis.call("GET", topic.settings)
  local config = packed and packed ~= "" and cmsgpack.unpack(packed) or {}
  local names = config.subscriptions or {}
  for number = math.min(#names, Limits.subscriptions_max), 1, -1 do
    if names[number] == name then
      table.remove(names, number)
    end
  end
  config.subscriptions = #names > 0 and names or nil
  redis.call("SET", topic.settings, cmsgpack.pack(config))
  -- The partition owner deletes the topic if it is now empty.
  Due.process_by(topic, now_ms)
end

return Subscription
