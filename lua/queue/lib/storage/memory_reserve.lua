-- Reserves, when a message is published, the memory that the message will need later.
--
-- A small message grows to two or three times its size when it waits for a retry, becomes a dead letter or is kept as finished.
-- Acks and nacks must never be refused, so draining a backlog that just fits could exceed Redis's memory limit. Nodes therefore
-- ask for reserves if Redis has a `maxmemory`. A reserve is a hash field filled with spaces (reserve_field in
-- queue/lib/storage/record), which is deleted when the message ends.
local Record = require("queue.lib.storage.record")

local MemoryReserve = {}

-- A message reserves nothing if fewer than this many ready messages are ahead of it, because so short a queue is no backlog.
MemoryReserve.backlog_min = 100

-- The size of a reserve, without the room for copies of the id. A dead letter needs a delivery record, a member of a sorted set,
-- a reason and the start of an error. A message that is kept as finished also needs room for a short result.
local dead_reserve_bytes, kept_reserve_bytes = 200, 300

function MemoryReserve.reserve(messages, id, is_kept, filler)
  local bytes = (is_kept and kept_reserve_bytes or dead_reserve_bytes) + 2 * #id
  redis.call("HSET", messages, Record.reserve_field .. id, string.rep(filler or " ", bytes))
end

-- The reserve that remains while a message waits for a retry. By then the message has used most of the reserved memory.
local retry_reserve_bytes = 32

function MemoryReserve.shrink(messages, id)
  if redis.call("HEXISTS", messages, Record.reserve_field .. id) == 1 then
    redis.call("HSET", messages, Record.reserve_field .. id, string.rep(" ", retry_reserve_bytes))
  end
end

return MemoryReserve
