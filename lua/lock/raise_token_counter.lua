--- lock.raise_token_counter: raise the token counter, so that older data in Redis can be recognized after a loss.
-- Promises: grants nothing. Every later token is higher.
-- KEYS: fence tokens
-- Replies:
--   OK token: the highest token that may have been granted; 0 = the counter is not in use, as in a quarantine
-- Complexity: O(1)

-- Nodes detect that Redis has gone back to older data by a token counter that is lower than one they have seen. But renewals
-- issue no tokens, so their loss would go unnoticed. An active node therefore calls this once a second, for one partition on each
-- Redis primary (see simpul_server/decisions/node/rollback.py).
local Fence = require("lib.fence")
local Memory = require("lib.memory")

local found = redis.call("MGET", KEYS.fence, KEYS.tokens)
local installed, counter = found[1], found[2]
local refusal = Fence.refusal(installed, ARGV.fence)
if refusal then
  return refusal
end
Memory.ignore_maxmemory(KEYS.tokens)
return { OK, tonumber(counter or nil) and redis.call("INCR", KEYS.tokens) - 1 or 0 }
