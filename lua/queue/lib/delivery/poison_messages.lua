-- Messages whose worker vanished: it neither acknowledged nor nacked them.
--
-- A message that crashes its worker's process, for example because it needs too much memory, also ends the deliveries of all
-- others that this process had. If these were always delivered together again, all would become dead letters. So a message that
-- timed out before its last delivery is delivered alone, and its consumer learns that it should handle no other meanwhile.
--- @use queue/lib/storage/record

-- The last error of such a message. It marks the message until a worker nacks it. Stored records are compared with this text, so it
-- must not change.
local vanished = "the worker vanished or took too long: it did not answer before the visibility timeout"

-- Marks in the record of a timed-out delivery that the worker vanished.
local function mark_vanished(queue, id, delivered)
  redis.call("HSET", queue.messages, delivery_field .. id, with_error(delivered, vanished))
end

-- Whether the worker of the last delivery vanished, given the record of that delivery.
local function has_vanished(delivered)
  return has_error(delivered, vanished)
end
