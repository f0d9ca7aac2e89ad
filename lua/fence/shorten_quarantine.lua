--- fence.shorten_quarantine: end a quarantine earlier, once no lease of an older generation can run longer.
-- Promises: a quarantine only ever becomes shorter. Nodes get "*" and the prefix of the partition's keys on the wake channel,
--   so that waiting requests are checked again.
-- KEYS: fence tokens
-- ARGV:
--   quarantine_ms: maximum time left from now, ms
-- Replies:
--   OK left_ms: the remaining time of the quarantine, -1 = there is none
-- Complexity: O(1)

-- A quarantine blocks grants after a loss of data, for as long as a forgotten lease could run (see lib/tokens). The leader calls
-- this when it learns that all such leases end sooner than it had assumed.
local Memory = require("lib.memory")
local Tokens = require("lib.tokens")

local quarantine_ms = tonumber(ARGV.quarantine_ms)
local left_ms, counter = Tokens.quarantine_left(redis.call("GET", KEYS.tokens))
if not left_ms then
  return { OK, Tokens.no_quarantine }
end
if left_ms <= quarantine_ms then
  return { OK, left_ms }
end
Memory.ignore_maxmemory(KEYS.fence)
Tokens.begin_quarantine(KEYS.tokens, quarantine_ms, counter)
Tokens.announce_quarantine_change(ARGV.wake_channel, KEYS.fence)
return { OK, quarantine_ms }
