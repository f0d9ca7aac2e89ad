-- Stores the limits of single ordering keys, which override the settings key_concurrency and key_rate of their queue, and their
-- pauses.
--
-- An ordering key with limits or a pause has one field in the hash `flow`. The entry `key_limits` of the queue's settings counts
-- these fields, and is absent if there are none. So a queue without them spends no command on them.
local Due = require("queue.lib.storage.due")

local KeyLimits = {}

-- The prefix of an ordering key's field. Its value is `<key_concurrency>,<key_rate>`, where 0 stands for the queue's setting.
-- A pause appends `,<its end>`. The field's name is then also a member of the sorted set `seen`, with that end as its score.
KeyLimits.key_limits_field = "\3"

-- The end of a pause that lasts until the key is resumed: 2^48, which is later than any time. Such a pause is not in `seen`.
KeyLimits.until_resumed = 281474976710656

-- Returns the key_concurrency and the key_rate in the value of a field, each nil if the queue's setting applies. The third result
-- is the end of the key's pause, which may have passed, or nil.
function KeyLimits.parse(stored)
  local concurrency, rate, paused_until = string.match(stored or "0,0", "^(%d+),(%d+),?(%d*)$")
  return concurrency ~= "0" and tonumber(concurrency) or nil, rate ~= "0" and tonumber(rate) or nil, tonumber(paused_until)
end

-- Returns an ordering key's own key_concurrency and key_rate, and the end of its pause, like KeyLimits.parse.
function KeyLimits.read(queue, key)
  return KeyLimits.parse(redis.call("HGET", queue.flow, KeyLimits.key_limits_field .. key))
end

-- Stores an ordering key's own limits and the end of its pause. The caller must update the count in the settings.
function KeyLimits.write(queue, key, concurrency, rate, paused_until)
  local field = KeyLimits.key_limits_field .. key
  if concurrency or rate or paused_until then
    local pause = paused_until and string.format(",%.0f", paused_until) or ""
    redis.call("HSET", queue.flow, field, string.format("%d,%d%s", concurrency or 0, rate or 0, pause))
  else
    redis.call("HDEL", queue.flow, field)
  end
  if paused_until and paused_until < KeyLimits.until_resumed then
    redis.call("ZADD", queue.seen, paused_until, field)
    Due.process_by(queue, paused_until)
  else
    redis.call("ZREM", queue.seen, field)
  end
end

-- Returns how many slots an ordering key has.
function KeyLimits.slots(queue, key)
  if queue.config.key_limits then -- rare
    return KeyLimits.read(queue, key) or queue.config.key_concurrency or 1
  end
  return queue.config.key_concurrency or 1
end

-- Returns the key_rate that applies to an ordering key, and the end of its pause. Each is nil if there is none.
function KeyLimits.rate_and_pause(queue, key)
  local own_rate, paused_until
  if queue.config.key_limits then
    own_rate, paused_until = select(2, KeyLimits.read(queue, key))
  end
  return own_rate or queue.config.key_rate, paused_until
end

return KeyLimits
