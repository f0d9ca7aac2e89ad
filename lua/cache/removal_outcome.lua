--- cache.removal_outcome: look up or store the outcome of an invalidation by tag or prefix.
-- Promises: changes no value. The first outcome of a request id stays.
-- KEYS: fence outcome?
-- ARGV:
--   removed?: how many values the request has removed; empty = only look up the outcome
-- Replies:
--   OK removed?:text: how many values the first complete attempt removed; missing if there was none
-- Complexity: O(1)

-- Such an invalidation takes many calls, in all partitions. So the node calls this script before them and after them.
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")

local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
if ARGV.removed == "" then
  return { OK }
end
-- An invalidation frees memory, so it must succeed on a full Redis.
Memory.ignore_maxmemory(KEYS.fence)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, ARGV.removed })
