-- Keeps a queue's most recent errors for operators to inspect.
--
-- They are a MessagePack list in the field `errors` of the hash `flow`, newest first. Each entry has four values: the message's
-- id, the time in ms, the head of the delivery record (see Record.head_of_delivery), and the error text.
local Flow = require("queue.lib.storage.flow")
local Record = require("queue.lib.storage.record")

local LastErrors = {}

local errors_max, characters_max = 5, 200

-- Adds an error, and drops the oldest if the list is full. `delivered` is the record of the failed delivery.
function LastErrors.record(queue, id, delivered, text)
  local packed = redis.call("HGET", queue.flow, Flow.errors_field)
  local errors = packed and cmsgpack.unpack(packed) or {}
  if #text > characters_max then
    -- The pattern counts whole UTF-8 characters, so that none is cut in two.
    text = string.match(text, "^" .. string.rep("[^\128-\191][\128-\191]*", characters_max)) or text
  end
  table.insert(errors, 1, { id, queue.now_ms, Record.head_of_delivery(delivered), text })
  errors[errors_max + 1] = nil
  redis.call("HSET", queue.flow, Flow.errors_field, cmsgpack.pack(errors))
end

return LastErrors
