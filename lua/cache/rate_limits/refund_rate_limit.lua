--- cache.refund_rate_limit: like cache.correct_rate_limit, but a refund also removes the outcome of the admission.
-- Promises: those of cache.correct_rate_limit. After a refund, a request with the admission's request id counts as a new one.
--   The two scripts store the same outcomes, so either can handle a retry.
-- KEYS: fence rate_window outcome? other_outcome+
--   other_outcome: one key, the outcome of the admission
-- ARGV:
--   per_ms: length of the window, ms; the same in all calls for one log
--   admitted_ms: the time at which the admission counts; 0 = unknown
--   change: the real cost minus the admitted one
--   keep_ms: how long outcomes are kept, ms; it is needed without a request id, too
-- Replies:
--   OK applied: the part of the change that was made
-- Complexity: O(1): a log has about 50 entries at most

-- A retry of an admission gets the stored outcome, and counts nothing. After a refund, it would pass the limit for free.
local Admission = require("cache.lib.admission")
local Correction = require("cache.lib.correction")
local Idempotency = require("lib.idempotency")

local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local per_ms, admitted_ms, change = tonumber(ARGV.per_ms), tonumber(ARGV.admitted_ms), tonumber(ARGV.change)
local applied, outcome_ms = Correction.apply(KEYS.fence, KEYS.rate_window, per_ms, admitted_ms, change, tonumber(ARGV.keep_ms))
if applied < 0 then
  Admission.forget(KEYS[FIRST.other_outcome], admitted_ms)
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, outcome_ms, { OK, applied })
