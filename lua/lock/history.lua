--- lock.history: read the recorded events of one lock, newest first.
-- Promises: changes nothing. One call searches 256 events of the partition.
-- KEYS: fence hold lock_events
-- ARGV:
--   before?: `before` of the previous reply, empty = from the newest
--   most: maximum number of events in the reply
-- Replies:
--   OK before:bytes since:text entries:array[]: `before` is where to continue, empty at the end. `since` is the id of the
--     partition's oldest event, empty if there is none. An entry is an id and a list of fields and values (see lock/lib/events)
-- Complexity: O(1)
-- Retry: read-only
local Events = require("lock.lib.events")

local lock_events, before = KEYS.lock_events, ARGV.before
local most, scanned_max = tonumber(ARGV.most), 256
local oldest = redis.call("XRANGE", lock_events, "-", "+", "COUNT", 1)[1]
local found = redis.call("XREVRANGE", lock_events, before == "" and "+" or "(" .. before, "-", "COUNT", scanned_max)
local entries, continue_before = {}, ""
for at, entry in ipairs(found) do
  if entry[Events.fields_at][Events.lock_at] == KEYS.hold then
    entries[#entries + 1] = entry
  end
  if #entries == most or at == scanned_max then
    continue_before = entry[Events.id_at]
    break
  end
end
return { OK, continue_before, oldest and oldest[Events.id_at] or "", unpack(entries, 1, #entries) }
