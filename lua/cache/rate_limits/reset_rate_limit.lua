--- cache.reset_rate_limit: forget the calls that a rate limit has counted or reserved.
-- Promises: the full limit is available again. A retry of this request does not reset the limit a second time.
-- KEYS: fence rate_window outcome?
-- Replies:
--   OK found?:text: the window is empty now. found is 1 if it had a log, else 0. Outcomes of earlier releases lack this value
-- Complexity: O(1)
local Idempotency = require("lib.idempotency")

local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local found = tostring(redis.call("DEL", KEYS.rate_window))
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, found })
