--- queue.next_schedules: list the schedules of a partition that publish next, across all its topics.
-- Promises: changes nothing.
-- KEYS: fence timetable schedules
-- ARGV:
--   limit: maximum number of schedules, at most 100
--   times_only=0: 1 = leave each spec empty. queue.find_schedules can read them later
-- Replies:
--   OK schedules[member:bytes next_at:digits spec:bytes]: member is topic<nul>name, and spec is the schedule's specification.
--     next_at is in ms since 1970. Paused schedules come last, and their next_at is empty
-- Complexity: O(log s + n) with s schedules of the partition and n in the reply
-- Retry: read-only

-- To list upcoming schedules, a node calls this script in each partition and merges the replies.
--
-- The sorted set `timetable` scores each schedule by its next tick, the time at which it next publishes. A paused schedule has
-- the score +inf.
local Limits = require("limits")
local Due = require("queue.lib.storage.due")

local limit, count, reply = math.min(ARGV.limit, Limits.schedules_max), 0, { OK }
-- ZRANGE includes both ends, so this reads limit + 1 members. One of them may be Due.next_check_member, which is not a schedule:
-- it records when a node next checks for due schedules.
local planned = redis.call("ZRANGE", KEYS.timetable, 0, limit, "WITHSCORES")
for at = 1, #planned, 2 do
  local member, next_at = planned[at], planned[at + 1]
  if member ~= Due.next_check_member and count < limit then
    count = count + 1
    reply[#reply + 1] = member
    reply[#reply + 1] = next_at ~= "inf" and string.format("%.0f", next_at) or ""
    reply[#reply + 1] = ARGV.times_only ~= "1" and redis.call("HGET", KEYS.schedules, member) or ""
  end
end
return reply
