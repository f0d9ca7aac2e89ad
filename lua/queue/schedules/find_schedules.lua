--- queue.find_schedules: read the given schedules of a partition.
-- Promises: changes nothing. Schedules that do not exist are left out.
-- KEYS: fence timetable schedules
-- ARGV:
--   member+: topic<nul>name of a schedule
-- Replies:
--   OK schedules[member:bytes next_at:digits spec:bytes]: as in queue.next_schedules, in the order of the arguments
-- Complexity: O(n) with n members, at most 100
-- Retry: read-only

-- The sorted set `timetable` scores each schedule by its next tick, the time at which it next publishes. A paused schedule has
-- the score +inf.
local Limits = require("limits")

local reply = { OK }
for at = FIRST.member, math.min(#ARGV, FIRST.member + Limits.schedules_max - 1) do
  local member = ARGV[at]
  local next_at = redis.call("ZSCORE", KEYS.timetable, member)
  if next_at then
    reply[#reply + 1] = member
    reply[#reply + 1] = next_at ~= "inf" and string.format("%.0f", next_at) or ""
    reply[#reply + 1] = redis.call("HGET", KEYS.schedules, member) or ""
  end
end
return reply
