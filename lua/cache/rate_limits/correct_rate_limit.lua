--- cache.correct_rate_limit: change the cost of an earlier admission to a sliding window.
-- Promises: an extra charge always counts, from now or from the last reservation if that is later. A refund comes only out of the
--   admission's own log entry, and only within an hour of the admission, or keep_ms if longer. A request id refunds once.
--   No reservation moves.
-- KEYS: fence rate_window outcome?
-- ARGV:
--   per_ms: length of the window, ms; the same in all calls for one log
--   admitted_ms: the time at which the admission counts; 0 = unknown
--   change: the real cost minus the admitted one
--   keep_ms: how long outcomes are kept, ms; it is needed without a request id, too
-- Replies:
--   OK applied: the part of the change that was made
-- Complexity: O(1): a log has about 50 entries at most

-- Called when a client was admitted with an estimated cost and now knows the real one.
local Correction = require("cache.lib.correction")
local Idempotency = require("lib.idempotency")

local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local per_ms, admitted_ms, change = tonumber(ARGV.per_ms), tonumber(ARGV.admitted_ms), tonumber(ARGV.change)
local applied, outcome_ms = Correction.apply(KEYS.fence, KEYS.rate_window, per_ms, admitted_ms, change, tonumber(ARGV.keep_ms))
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, outcome_ms, { OK, applied })
