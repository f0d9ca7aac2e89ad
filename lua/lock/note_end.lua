--- lock.note_end: record that a lease has expired, because no script runs when Redis ends a hold.
-- Promises: the end is recorded once, by a caller that has read all recorded events of the lock. A hold that still runs, or
--   that may still be restored in a quarantine, is left alone. Grants nothing and ends nothing.
-- KEYS: fence tokens hold readers reader_holds lock_events
-- ARGV:
--   owner: holder of the lock
--   token: token of the hold
--   mode: exclusive or shared
--   after: id of the last event that the caller has read. No event up to there ends the hold
-- Replies:
--   OK left_ms: check again after left_ms; 0 = the hold has ended, so read the events that follow `after`
-- Complexity: O(log h) with h shared holders; reads 256 events

-- A node that watches a lock's events calls this when a lease should have expired. The event is "expired", or "lost" if the hold
-- was granted before Redis lost data. Several nodes may call at once, and only the first records the event.
local CounterLoss = require("lib.counter_loss")
local TimeBound = require("lib.time_bound")
local Tokens = require("lib.tokens")
local Events = require("lock.lib.events")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")

local lock, lock_events, owner, token = KEYS.lock, KEYS.lock_events, ARGV.owner, ARGV.token
local own = Hold.find(lock, owner)
if own and own.token == token then
  return { OK, math.max(1, Lease.left_ms(lock, own)) }
end
local late = TimeBound.refusal(ARGV.latest_ms)
if late then
  return late
end
local is_old = tonumber(token) < CounterLoss.first_count(ARGV.fence)
local left_ms = is_old and Tokens.quarantine_left(redis.call("GET", lock.tokens)) or 0
if left_ms > 0 then
  return { OK, left_ms }
end
-- An event that the caller has not read may already record the end. So nothing is recorded if this lock has such an event, or if
-- there are too many to search. The caller then reads them, and calls again if necessary.
local read_max = 256
local later = redis.call("XRANGE", lock_events, "(" .. ARGV.after, "+", "COUNT", read_max)
for _, entry in ipairs(later) do
  if entry[Events.fields_at][Events.lock_at] == lock.hold then
    return { OK, 0 }
  end
end
if #later < read_max then
  Events.record(lock_events, is_old and "lost" or "expired", lock.hold, owner, token, ARGV.mode)
end
return { OK, 0 }
