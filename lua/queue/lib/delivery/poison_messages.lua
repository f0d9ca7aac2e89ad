-- Isolates a message that may be crashing its workers. A worker has "vanished" if it sent neither an ack nor a nack in time.
--
-- A message that crashes a worker, for example by using too much memory, also makes the worker's other deliveries time out. If
-- those messages were always redelivered together, all of them would become dead letters. So a message that times out with only
-- one attempt left is delivered alone, and its consumer is asked to handle no other message meanwhile.
local Record = require("queue.lib.storage.record")

local PoisonMessages = {}

-- The error that is stored for such a message. It also serves as the mark, until a worker nacks the message. Do not change this
-- text, because stored records are compared with it.
PoisonMessages.vanished = "the worker vanished or took too long: it did not answer before the visibility timeout"

-- Marks in the record of a timed-out delivery that the worker vanished.
function PoisonMessages.mark_vanished(queue, id, delivered)
  redis.call("HSET", queue.messages, Record.delivery_field .. id, Record.with_error(delivered, PoisonMessages.vanished))
end

-- Returns whether the delivery record `delivered` has that mark.
function PoisonMessages.has_vanished(delivered)
  return Record.has_error(delivered, PoisonMessages.vanished)
end

return PoisonMessages
