--- queue.release_reserves: free the memory that imported messages have reserved, in the next part of a queue's backlog.
-- Promises: changes nothing else. Published messages keep their reserves.
-- KEYS: fence reserving messages ready urgent delayed ordering_queue
-- Replies:
--   OK released is_done: the number of reserves freed. is_done = 1 if no imported message of the queue has a reserve left
-- Complexity: O(n + log m) with n messages in a part, at most 1000, and m in the queue; O(m / 100) to find the part in the list
-- Retry: always safe

-- Called when an import runs short of memory. A reserve is padding that keeps memory available for a message's end
-- (see queue/lib/storage/memory_reserve), and it must not keep later messages of the import out. Each call continues a scan of
-- the backlog, whose offset is stored in KEYS.reserving.
local Memory = require("lib.memory")
local ImportReserves = require("queue.lib.storage.import_reserves")
local Record = require("queue.lib.storage.record")

local part_max = 1000

-- Returns the ids that follow the first `skipped` of the backlog, which is these four Redis keys in order. One call reads from
-- only one of them.
local function ids_from(skipped)
  for _, key in ipairs({ KEYS.ready, KEYS.urgent, KEYS.delayed, KEYS.ordering_queue }) do
    local length = redis.call(key == KEYS.ready and "LLEN" or "ZCARD", key)
    if skipped < length then
      local ids = redis.call(key == KEYS.ready and "LRANGE" or "ZRANGE", key, skipped, skipped + part_max - 1)
      for number, member in ipairs(key == KEYS.ordering_queue and ids or {}) do
        ids[number] = Record.ordering_member_id(member)
      end
      return ids
    end
    skipped = skipped - length
  end
  return {}
end

-- has_missed is 1 if an import has added reserves since this pass began. The scan then starts again when it reaches the end.
local offset, has_missed = ImportReserves.read_search(KEYS.reserving, KEYS.ready)
local ids, released = ids_from(offset), 0
has_missed = offset > 0 and has_missed or 0
Memory.ignore_maxmemory(KEYS.messages)
for _, id in ipairs(ids) do
  released = released + ImportReserves.release(KEYS.messages, id)
end
if not ids[1] and has_missed == 0 then
  redis.call("ZREM", KEYS.reserving, KEYS.ready)
  return { OK, 0, 1 }
end
ImportReserves.save_search(KEYS.reserving, KEYS.ready, ids[1] and offset + #ids or 0, has_missed)
return { OK, released, 0 }
