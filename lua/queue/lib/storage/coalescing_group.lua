-- The stored list of a coalescing group's messages (see queue/lib/publishing/coalescing), in the group's coalesce_field.
--
-- An entry has these fields:
--   id, first_ms, priority  the message, when it was first published, and its priority
--   wait_ms                 how long after its first publish the message was to be due. Entries of layout 11 lack it
--   debounces               true if the message was published with max_delay_ms
local Record = require("queue.lib.storage.record")

local CoalescingGroup = {}

-- Returns the entries, oldest first. Layout 11 stored a single entry without a list.
function CoalescingGroup.read(messages, group)
  local stored = Record.read_packed(messages, Record.coalesce_field .. group)
  return stored.id and { stored } or stored
end

function CoalescingGroup.save(messages, group, entries)
  if entries[1] then
    redis.call("HSET", messages, Record.coalesce_field .. group, cmsgpack.pack(entries))
  else
    redis.call("HDEL", messages, Record.coalesce_field .. group)
  end
end

-- Removes the entry of a message that ends or becomes a dead letter, if it still has one.
function CoalescingGroup.remove(messages, group, id)
  local entries = CoalescingGroup.read(messages, group)
  for position, entry in ipairs(entries) do
    if entry.id == id then
      table.remove(entries, position)
      -- A full Redis refuses an HSET that is a script's first write, but never an HDEL (see lib/memory).
      redis.call("HDEL", messages, Record.coalesce_field .. group)
      CoalescingGroup.save(messages, group, entries)
      return
    end
  end
end

return CoalescingGroup
