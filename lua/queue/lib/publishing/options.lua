-- The options of a published message. Nodes send them as a list (PublishOptions in simpul_server/queue/publishing/outgoing.py).
local Options = {}

-- Converts a message's list of options to a table with named fields. `list` is nil for a message without options.
--
-- Two scripts add fields to the result. queue.batch adds `batch` and `stem`, which identify the job's batch. queue.move_in adds
-- the function `acquire`, which Store.message calls instead of Chain.acquire_for_new, and `is_cleanup`, with which the queue's
-- retention does not apply.
function Options.named(list)
  if not list then
    return { priority = 0, ttl_ms = 0, key = "", headers = "" }
  end
  return { priority = list[1], ttl_ms = list[2], key = list[3], headers = list[4], keep_ms = list[5] }
end

-- Returns the option lists of all messages of a call, indexed by message number. `packed` is empty if no message has options.
function Options.decode(packed)
  return packed ~= "" and cmsgpack.unpack(packed) or {}
end

return Options
