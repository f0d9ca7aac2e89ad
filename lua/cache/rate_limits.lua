--- cache.rate_limits: admit costs to several sliding windows at one time: now, or the earliest at which all have room.
-- Promises: those of cache.rate_limit, for each log. All logs record their cost at the same time, or none does. A limit with a
--   cost of 0 is only read, and delays nothing.
-- KEYS: fence outcome? rate_window+
-- ARGV:
--   reserve_within_ms?: how far ahead the costs may be reserved; empty = not at all
--   limit+: how much a window admits
--   per_ms+: length of the window, ms; the same in all calls for one log
--   cost+: at most the limit
--   is_short_of_memory?+: 1 = this log may not begin, empty = it may
-- Replies:
--   OK is_allowed wait_ms remaining[]: is_allowed = 1 if the costs were admitted or reserved; the time that is left until all
--     windows have room for them; how much each window admits now, or at the time that was reserved in it
--   STORE_NEARLY_FULL: a log is missing, and may not begin
-- Complexity: O(n) with n different logs, at most 8, of about 50 entries each
local Admission = require("cache.lib.admission")

local limits = {}
for at = FIRST.rate_window, #KEYS do
  local offset = Admission.args_per_limit * #limits
  local limit, per_ms, cost = ARGV[FIRST.limit + offset], ARGV[FIRST.per_ms + offset], ARGV[FIRST.cost + offset]
  limits[#limits + 1] = Admission.parse_limit(KEYS[at], limit, per_ms, cost, ARGV[FIRST.is_short_of_memory + offset])
end
local reply = Admission.admit_to_all(limits, ARGV.reserve_within_ms, KEYS.fence, KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms)
return reply
