-- Stores a payload once for all subscriptions of a topic, with a reference count.
--
-- The hash `shared` has the payload under the message's id. The field `users_field .. id` counts the subscriptions that still
-- have the message. Each subscription has its own record of the message, with an empty payload.
local SharedPayloads = {}

local users_field = "\1"

-- The JSON that a reply contains instead of a payload that Redis has lost.
SharedPayloads.missing = "null"

-- Stores a new payload. `users` is the number of subscriptions that received the message.
function SharedPayloads.store(shared, id, data, users)
  redis.call("HSET", shared, id, data, users_field .. id, users)
end

-- Stores a payload, which other subscriptions may already use, and adds one reference to it.
function SharedPayloads.retain(queue, id, data)
  redis.call("HSET", queue.shared, id, data)
  redis.call("HINCRBY", queue.shared, users_field .. id, 1)
end

function SharedPayloads.release(queue, id)
  if redis.call("HINCRBY", queue.shared, users_field .. id, -1) <= 0 then
    redis.call("HDEL", queue.shared, id, users_field .. id)
  end
end

return SharedPayloads
