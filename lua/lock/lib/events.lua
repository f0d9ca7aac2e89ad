-- Records the events of a partition's locks, such as grants and releases, in one Redis stream of limited length.
--
-- Events are recorded only while the stream exists, and lock.record_events creates it on demand. Without a stream, an event costs
-- one EXISTS. The fast paths of acquire and release save even that, by adding the stream to an EXISTS that they run anyway.
--
-- An entry has the fields event, lock (its Redis key), owner, token and mode, and then any that are specific to the event.
local Limits = require("limits")

local Events = {}

-- XRANGE returns an entry as its id and a list of fields and values. These are positions in the entry, and in that list.
Events.id_at, Events.fields_at = 1, 2
Events.lock_at = 4

-- Converts a stream entry to a table. `reason` is the value of the first event-specific field, whatever its name.
function Events.parse(entry)
  local _, kind, _, lock, _, owner, _, token, _, mode, _, reason = unpack(entry[Events.fields_at], 1, 12)
  return { kind = kind, lock = lock, owner = owner, token = token, mode = mode, reason = reason }
end

-- Appends an event if the stream exists. `...` are further field names and values. To wake the nodes that read the stream, the
-- lock's Redis key is published on a channel with the same name as the stream.
function Events.record(events, event, hold, owner, token, mode, ...)
  if redis.call("EXISTS", events) == 0 then
    return
  end
  redis.call(
    "XADD", events, "MAXLEN", "~", Limits.lock_events_max, "*",
    "event", event, "lock", hold, "owner", owner, "token", token, "mode", mode, ...
  )
  redis.pcall("PUBLISH", events, hold)
end

return Events
