--- cache.rate_limits_with_time: like cache.rate_limits, but also return the time of the admission.
-- Promises: those of cache.rate_limits. The two scripts store the same outcomes, so either can handle a retry.
-- KEYS: fence outcome? rate_window+
-- ARGV:
--   reserve_within_ms?: how far ahead the costs may be reserved; empty = not at all
--   limit+: how much a window admits
--   per_ms+: length of the window, ms; the same in all calls for one log
--   cost+: how much to admit, at most the limit
--   is_short_of_memory?+: 1 = do not create a new log
-- Replies:
--   OK is_allowed wait_ms admitted_ms remaining[]: as in cache.rate_limits. admitted_ms is the time at which the costs count, or
--     0 if nothing was charged or the time is unknown
--   STORE_NEARLY_FULL: a limit has no log yet, and memory is too short to create one
-- Complexity: O(n) with n different logs, at most 8, of about 50 entries each

-- cache.correct_rate_limit needs the time of the admission. This is a separate script because the reply of cache.rate_limits is
-- public and ends with a list, so no value can be added to it.
local Admission = require("cache.lib.admission")

local limits = {}
for at = FIRST.rate_window, #KEYS do
  local offset = Admission.args_per_limit * #limits
  local limit, per_ms, cost = ARGV[FIRST.limit + offset], ARGV[FIRST.per_ms + offset], ARGV[FIRST.cost + offset]
  limits[#limits + 1] = Admission.parse_limit(KEYS[at], limit, per_ms, cost, ARGV[FIRST.is_short_of_memory + offset])
end
local reply, admitted_ms =
  Admission.admit_to_all(limits, ARGV.reserve_within_ms, KEYS.fence, KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms)
if admitted_ms then
  table.insert(reply, Admission.wait_at + 1, admitted_ms)
end
return reply
