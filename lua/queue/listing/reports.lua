--- queue.reports: read the reports that nodes have stored with queue.save_report: message rates, or a partition's summary.
-- Promises: changes nothing.
-- KEYS: fence report+
-- Replies:
--   OK reports:bytes[]: one report for each Redis key, in order. A missing or expired report is empty
-- Complexity: O(n) with n topics
-- Retry: read-only
local Limits = require("limits")

local reply = { OK }
for at = FIRST.report, math.min(#KEYS, FIRST.report + Limits.reports_per_read - 1) do
  reply[#reply + 1] = redis.call("GET", KEYS[at]) or ""
end
return reply
