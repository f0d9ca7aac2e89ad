--- queue.unschedule: remove a schedule.
-- Promises: the schedule publishes nothing from now on. Messages that it has already published stay.
-- KEYS: fence timetable schedules schedule_names outcome?
-- ARGV:
--   member: topic<nul>name
-- Replies:
--   OK removed: 1, or 0 when there was no such schedule
-- Complexity: O(log s) with s schedules of the partition
local Idempotency = require("lib.idempotency")

local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
redis.call("ZREM", KEYS.timetable, ARGV.member)
redis.call("ZREM", KEYS.schedule_names, ARGV.member)
local removed = redis.call("HDEL", KEYS.schedules, ARGV.member)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, removed })
