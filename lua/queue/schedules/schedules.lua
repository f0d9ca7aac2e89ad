--- queue.schedules: list the schedules of a topic, page by page, with the current time.
-- Promises: changes nothing.
-- KEYS: fence timetable schedules schedule_names
-- ARGV:
--   topic: name of the topic
--   after?: the last name of the previous page, empty = from the first
--   limit: maximum number of schedules, at most 100
-- Replies:
--   OK now_ms:digits schedules[name:text next_at:digits spec:bytes]: Redis time; next_at in ms since 1970, empty for a paused
--     schedule; spec is what its times depend on, a line break, and the rest
-- Complexity: O(log s + n) with s schedules of the partition and n in the page
-- Retry: read-only
--- @use lib/clock, limits
local topic, after, limit = ARGV.topic, ARGV.after, math.min(ARGV.limit, schedules_max)
local from = after == "" and "[" .. topic .. "\0" or "(" .. topic .. "\0" .. after
local reply = { OK, string.format("%.0f", redis_now_ms()) }
for _, member in ipairs(redis.call("ZRANGEBYLEX", KEYS.schedule_names, from, "(" .. topic .. "\1", "LIMIT", 0, limit)) do
  local planned = redis.call("ZSCORE", KEYS.timetable, member) or "inf"
  reply[#reply + 1] = string.sub(member, #topic + 2)
  reply[#reply + 1] = planned ~= "inf" and string.format("%.0f", planned) or ""
  reply[#reply + 1] = redis.call("HGET", KEYS.schedules, member) or ""
end
return reply
