--- queue.release_reserves: free the memory that imported messages of a queue have reserved, in a part of its backlog.
-- Promises: changes nothing else. Published messages keep their reserves.
-- KEYS: fence messages ready urgent delayed ordering_queue
-- ARGV:
--   offset: how many messages to skip, of the ready, urgent, delayed and waiting ones in this order
-- Replies:
--   OK released next_offset: number of messages that have lost their reserve; the offset of the next part, 0 after the last
-- Complexity: O(n + log m) with n messages in a part, at most 1000, and m in the queue; O(m / 100) to find the part in the list
-- Retry: always safe
--- @use queue/lib/record, queue/lib/reserve
local part_max, offset = 1000, tonumber(ARGV.offset)

local function ids_from(skipped)
  for _, key in ipairs({ KEYS.ready, KEYS.urgent, KEYS.delayed, KEYS.ordering_queue }) do
    local length = redis.call(key == KEYS.ready and "LLEN" or "ZCARD", key)
    if skipped < length then
      local ids = redis.call(key == KEYS.ready and "LRANGE" or "ZRANGE", key, skipped, skipped + part_max - 1)
      for number, member in ipairs(key == KEYS.ordering_queue and ids or {}) do
        ids[number] = ordering_member_id(member)
      end
      return ids
    end
    skipped = skipped - length
  end
  return {}
end

local ids, released = ids_from(offset), 0
for _, id in ipairs(ids) do
  released = released + release_import_reserve(KEYS.messages, id)
end
return { OK, released, ids[1] and offset + #ids or 0 }
