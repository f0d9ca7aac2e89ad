--- lock.events: read the next recorded lock events of a partition.
-- Promises: changes nothing. Events come in order. No event between `after` and the last one of the reply is missing, unless
--   is_gap says so.
-- KEYS: fence lock_events
-- ARGV:
--   after?: id of the last event that the caller has read; empty = from the beginning
--   most: maximum number of events, at most 256
-- Replies:
--   OK is_gap entries:array[]: is_gap = 1 if the event `after` is gone. Later ones may be gone too, so start from the beginning.
--     An entry is an id and a list of fields and values (see lock/lib/events)
-- Complexity: O(n) with n entries replied
-- Retry: read-only
local lock_events, after = KEYS.lock_events, ARGV.after
local most = math.min(tonumber(ARGV.most), 256)
if after ~= "" and #redis.call("XRANGE", lock_events, after, after) == 0 then
  return { OK, 1 }
end
local reply = { OK, 0 }
for _, entry in ipairs(redis.call("XRANGE", lock_events, after == "" and "-" or "(" .. after, "+", "COUNT", most)) do
  reply[#reply + 1] = entry
end
return reply
