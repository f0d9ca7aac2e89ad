--- lock.end_quarantine: end a quarantine whose time is over, and wake waiting requests; run by the partition owner.
-- Promises: grants nothing, and ends no quarantine early. Nodes get "*" and the partition's key prefix on the wake channel.
-- KEYS: fence duty tokens
-- Replies:
--   OK left_ms: remaining time of the quarantine in ms, 0 = it ended now, -1 = there is none
-- Complexity: O(1)

-- A quarantine blocks grants after a loss of data. It is stored in the token counter's Redis key (see lib/tokens), so it cannot
-- expire by itself. This script turns that key back into a number, which the fast paths require.
local Duty = require("lib.duty")
local Memory = require("lib.memory")
local TimeBound = require("lib.time_bound")
local Tokens = require("lib.tokens")

local duty, assignment, node = KEYS.duty, ARGV.assignment, ARGV.node
local refusal = Duty.refusal(duty, assignment, node) or TimeBound.refusal(ARGV.latest_ms)
if refusal then
  return refusal
end
Memory.ignore_maxmemory(KEYS.tokens)
Duty.take(duty, assignment, node)
local left_ms, counter = Tokens.quarantine_left(redis.call("GET", KEYS.tokens))
if left_ms == 0 then
  redis.call("SET", KEYS.tokens, counter)
  Tokens.announce_quarantine_change(ARGV.wake_channel, KEYS.fence)
end
return { OK, left_ms or Tokens.no_quarantine }
