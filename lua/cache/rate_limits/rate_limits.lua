--- cache.rate_limits: admit costs to several sliding windows together, now or at the earliest time at which all have room.
-- Promises: those of cache.rate_limit, for each log. All logs record their cost at the same time, or none does. A limit with a
--   cost of 0 is only read, and delays nothing.
-- KEYS: fence outcome? rate_window+
-- ARGV:
--   reserve_within_ms?: how far ahead the costs may be reserved; empty = not at all
--   limit+: how much a window admits
--   per_ms+: length of the window, ms; the same in all calls for one log
--   cost+: how much to admit, at most the limit
--   is_short_of_memory?+: 1 = do not create a new log
-- Replies:
--   OK is_allowed wait_ms remaining[]: is_allowed = 1 if the costs were admitted or reserved. wait_ms is the time until all
--     windows have room for them. remaining is the room left in each window now, or at the reserved time
--   STORE_NEARLY_FULL: a limit has no log yet, and memory is too short to create one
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
