--- queue.schedules: list the schedules of a topic, page by page, with the current time.
-- Promises: changes nothing.
-- KEYS: fence timetable schedules schedule_names
-- ARGV:
--   topic: name of the topic
--   after?: the last name of the previous page, empty = from the first
--   limit: maximum number of schedules, at most 100
-- Replies:
--   OK now_ms:digits schedules[name:text next_at:digits spec:bytes]: now_ms is Redis time. next_at is in ms since 1970, or
--     empty for a paused schedule. spec has the arguments `times` and `spec` of queue.schedule, separated by a line break
-- Complexity: O(log s + n) with s schedules of the partition and n in the page
-- Retry: read-only
local Clock = require("lib.clock")
local Limits = require("limits")
local Schedule = require("queue.lib.storage.schedule")

-- A schedule's definition is in the hash `schedules`. The sorted set `timetable` scores each schedule by its next tick, the
-- time at which it next publishes. A paused schedule has the score +inf.
local tick_index = KEYS.timetable
local topic, after, limit = ARGV.topic, ARGV.after, math.min(ARGV.limit, Limits.schedules_max)
local from, to = Schedule.range_of(topic, after)
local reply = { OK, string.format("%.0f", Clock.now_ms()) }
for _, member in ipairs(redis.call("ZRANGEBYLEX", KEYS.schedule_names, from, to, "LIMIT", 0, limit)) do
  local next_tick = redis.call("ZSCORE", tick_index, member) or "inf"
  reply[#reply + 1] = Schedule.name_of(member, topic)
  reply[#reply + 1] = next_tick ~= "inf" and string.format("%.0f", next_tick) or ""
  reply[#reply + 1] = redis.call("HGET", KEYS.schedules, member) or ""
end
return reply
