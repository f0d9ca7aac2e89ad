--- lock.record_events: record a partition's lock events for some time.
-- Promises: events are recorded for at least record_ms from now. Events that are recorded already stay.
-- KEYS: fence lock_events
-- ARGV:
--   record_ms: how long to record, ms
-- Replies:
--   OK is_new: 1 = the recording starts now, 0 = it was already running
-- Complexity: O(1)

-- Other scripts record events only while the stream exists (see lock/lib/events). So this one creates the stream with a dummy
-- entry, and the stream's TTL ends the recording.
local lock_events, record_ms = KEYS.lock_events, ARGV.record_ms
local is_new = redis.call("EXISTS", lock_events) == 0
if is_new then
  redis.call("XADD", lock_events, "*", "event", "recording")
end
if redis.call("PTTL", lock_events) < tonumber(record_ms) then
  redis.call("PEXPIRE", lock_events, record_ms)
end
return { OK, is_new and 1 or 0 }
