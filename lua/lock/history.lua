--- lock.history: read the recorded events of one lock, newest first.
-- Promises: changes nothing. One call searches 256 events of the partition.
-- KEYS: fence hold lock_events
-- ARGV:
--   before?: `before` of the previous reply, empty = from the newest
--   most: maximum number of events in the reply
-- Replies:
--   OK before:bytes since:text entries:array[]: before = where to continue, empty at the end; since = id of the partition's
--     oldest event, empty when nothing is recorded. An entry is an id and a list of fields and values
-- Complexity: O(1)
-- Retry: read-only
local lock_events, before = KEYS.lock_events, ARGV.before
local most, scanned_max = tonumber(ARGV.most), 256
local oldest = redis.call("XRANGE", lock_events, "-", "+", "COUNT", 1)[1]
local found = redis.call("XREVRANGE", lock_events, before == "" and "+" or "(" .. before, "-", "COUNT", scanned_max)
local out = { OK, "", oldest and oldest[1] or "" }
for at, entry in ipairs(found) do
  if entry[2][4] == KEYS.hold then
    out[#out + 1] = entry
  end
  if #out - 3 == most or at == scanned_max then
    out[2] = entry[1]
    break
  end
end
return out
