--- queue.due_schedules: list a partition's due schedules, and say when the next is due; called by the partition owner.
-- Promises: changes nothing except the recorded time of the partition owner's next check. That node is woken if a schedule
--   becomes due before then.
-- KEYS: fence duty timetable schedules
-- ARGV:
--   passed_over: number of due schedules to skip, starting with those that have been due longest
-- Replies:
--   OK left_ms now_ms:digits schedules[member:bytes tick:digits spec:bytes]: left_ms is the time until the next schedule is
--     due, -1 = never. now_ms is Redis time. Each of at most 16 due schedules has its topic<nul>name, its due time and its
--     specification
--   DUTY_STALE (from lib/duty): refused: the caller is no longer the partition owner
-- Complexity: O(log s) with s schedules of the partition

-- The partition owner is the node that runs the partition's background tasks. It calls queue.publish_scheduled for the
-- schedules in the reply. The sorted set `timetable` scores each schedule by its next tick, the time at which it next
-- publishes. A paused schedule has the score +inf.
local Clock = require("lib.clock")
local Duty = require("lib.duty")
local Due = require("queue.lib.storage.due")

local duty, assignment, node = KEYS.duty, ARGV.assignment, ARGV.node
local refusal = Duty.refusal(duty, assignment, node)
if refusal then
  return refusal
end
local tick_index, now_ms = KEYS.timetable, Clock.now_ms()
Duty.take(duty, assignment, node)
-- The index has one special member, whose score tells other scripts when the partition owner will check next. It is taken out
-- while the schedules are read.
redis.call("ZREM", tick_index, Due.next_check_member)
local first = redis.call("ZRANGE", tick_index, 0, 0, "WITHSCORES")[2]
if not first then
  return { OK, Due.never, string.format("%.0f", now_ms) }
end
local due = redis.call("ZRANGEBYSCORE", tick_index, "-inf", now_ms, "WITHSCORES", "LIMIT", ARGV.passed_over, 16)
redis.call("ZADD", tick_index, first, Due.next_check_member)
local left_ms = first ~= "inf" and math.max(tonumber(first) - now_ms, 0) or Due.never
local reply = { OK, left_ms, string.format("%.0f", now_ms) }
for at = 1, #due, 2 do
  local member, tick = due[at], due[at + 1]
  reply[#reply + 1] = member
  reply[#reply + 1] = string.format("%.0f", tick)
  reply[#reply + 1] = redis.call("HGET", KEYS.schedules, member) or ""
end
return reply
