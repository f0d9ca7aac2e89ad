-- A partition's counter of fencing tokens, and the quarantine that suspends it.
--
-- After Redis has lost data, a client may still rely on a lease that could not be restored. So no lock is granted until all such
-- leases must have ended. That period is the quarantine.
--
-- The Redis key `tokens` normally holds the token of the next grant. During a quarantine it holds "<ends_at_ms> <counter>". The
-- parameter `stored_counter` is the value of that key in either form, or false if it is missing.
-- Replies:
--   LOCK_QUARANTINE left_ms: Redis lost data, and a lease that it may have forgotten can run for this long
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")

local Tokens = {}

-- Sent in a reply instead of the remaining time if there is no quarantine.
Tokens.no_quarantine = -1

-- Returns the remaining time of the quarantine in ms (0 if its time is over) and the counter, or nothing if none is stored. The
-- optional `jump_ms` is how far the clock has jumped forwards since the quarantine began.
function Tokens.quarantine_left(stored_counter, jump_ms)
  local ends_at, counter = string.match(stored_counter or "", "^(%d+) (%d+)$")
  if ends_at then
    return math.max(0, ends_at + (jump_ms or 0) - Clock.now_ms()), counter
  end
end

function Tokens.begin_quarantine(tokens, left_ms, counter)
  redis.call("SET", tokens, string.format("%.0f %s", Clock.now_ms() + left_ms, counter))
end

-- Notifies the nodes that a partition's quarantine has changed, so that they check all its waiting requests. `key` supplies the
-- partition's prefix, and may be any of its Redis keys with a fixed name, such as the fence.
function Tokens.announce_quarantine_change(wake_channel, key)
  local partition_prefix = string.match(key, "^.*:")
  redis.pcall("PUBLISH", wake_channel, "*" .. partition_prefix)
end

-- Returns the time in ms until locks may be granted, which is 0 except in a quarantine. Returns nothing if the counter is lost.
-- `highest` is the highest token that the node knows, or the first number of the generation. A counter that is not above it was
-- deleted, or Redis has gone back to older data.
function Tokens.grants_begin_in_ms(stored_counter, highest)
  local left_ms, counter = Tokens.quarantine_left(stored_counter)
  counter = counter or stored_counter
  if counter and counter - highest > 0 then
    return left_ms or 0
  end
end

-- Returns the next token as a string, and increments the counter. This also removes a stored quarantine, so the caller must have
-- checked that its time is over.
function Tokens.issue(tokens)
  local stored_counter = redis.call("GET", tokens)
  local token = string.match(stored_counter, "%d+$")
  if token ~= stored_counter then
    redis.call("SET", tokens, token)
  end
  redis.call("INCR", tokens)
  return token
end

-- Returns LOCK_QUARANTINE if a quarantine is running and the token is from before the loss of data. Redis may then have an old
-- copy of a hold that has since ended, so finding the hold proves nothing.
function Tokens.refuse_unproven(token, fence, tokens)
  local left_ms = tonumber(token) < CounterLoss.first_count(fence) and Tokens.quarantine_left(redis.call("GET", tokens)) or 0
  return left_ms > 0 and { LOCK_QUARANTINE, left_ms } or nil
end

-- Whether the node vouches that Redis has the latest state of a hold, so that a script may skip refuse_unproven. A node does so
-- if it saw the hold after the last moment at which a missing node could have changed it. It sends the generation for which that
-- is true in the argument `proven`, and otherwise "0".
function Tokens.is_proven(generation, fence)
  return generation ~= "0" and generation == string.match(fence, Fence.generation_pattern)
end

return Tokens
