-- Stores the limits of single ordering keys, which override the settings key_concurrency and key_rate of their queue.
--
-- An ordering key with limits has one field in the hash `flow`. The entry `key_limits` of the queue's settings counts these
-- fields, and is absent if there are none. So a queue without such limits spends no command on them.
local KeyLimits = {}

-- The prefix of an ordering key's field. Its value is `<key_concurrency>,<key_rate>`, where 0 stands for the queue's setting.
KeyLimits.key_limits_field = "\3"

-- Returns the key_concurrency and the key_rate in the value of a field, each nil if the queue's setting applies.
function KeyLimits.parse(stored)
  local concurrency, rate = string.match(stored or "0,0", "^(%d+),(%d+)$")
  return concurrency ~= "0" and tonumber(concurrency) or nil, rate ~= "0" and tonumber(rate) or nil
end

-- Returns an ordering key's own key_concurrency and key_rate, like KeyLimits.parse.
function KeyLimits.read(queue, key)
  return KeyLimits.parse(redis.call("HGET", queue.flow, KeyLimits.key_limits_field .. key))
end

-- Stores an ordering key's own limits. The caller must update the count in the settings.
function KeyLimits.write(queue, key, concurrency, rate)
  local field = KeyLimits.key_limits_field .. key
  if concurrency or rate then
    redis.call("HSET", queue.flow, field, string.format("%d,%d", concurrency or 0, rate or 0))
  else
    redis.call("HDEL", queue.flow, field)
  end
end

-- Returns how many slots an ordering key has.
function KeyLimits.slots(queue, key)
  if queue.config.key_limits then -- rare
    return KeyLimits.read(queue, key) or queue.config.key_concurrency or 1
  end
  return queue.config.key_concurrency or 1
end

-- Returns the key_rate that applies to an ordering key, or nil if there is none.
function KeyLimits.rate(queue, key)
  local own_rate
  if queue.config.key_limits then
    own_rate = select(2, KeyLimits.read(queue, key))
  end
  return own_rate or queue.config.key_rate
end

return KeyLimits
