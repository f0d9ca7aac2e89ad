-- The fast path that grants a free lock to an exclusive request without options. `counter` is the value that the script has just
-- read from the Redis key `tokens`, which is normally the next token (see lib/tokens).
local Memory = require("lib.memory")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")

local PlainGrant = {}

-- Whether the counter is above the highest token that the node knows, and there is no quarantine. This quick test can also fail
-- for a valid counter, so the general path then asks Tokens.grants_begin_in_ms.
function PlainGrant.may_grant(counter, highest_token)
  -- Numbers of equal length can be compared as strings, which is cheaper. In a quarantine the value is longer, and fails.
  return counter and #counter == #highest_token and counter > highest_token
end

-- Grants the lock. Returns its token, how long Redis keeps the hold, and the stored text after the token. The caller can reuse
-- the last two for further locks of the request.
function PlainGrant.write(tokens, counter, hold, owner, ttl_ms)
  local next_counter = redis.pcall("INCR", tokens)
  if type(next_counter) == "table" then -- rare
    -- INCR has failed, probably because Redis is above maxmemory. The second attempt raises any error that remains.
    Memory.ignore_maxmemory_if_short(tokens, ttl_ms)
    next_counter = redis.call("INCR", tokens)
  end
  -- This inlines Lease.redis_ms.
  local expires_in_ms = math.ceil(ttl_ms * Lease.fast / Lease.slow)
  local hold_suffix = " " .. ttl_ms .. Hold.without_details .. owner
  redis.call("PSETEX", hold, expires_in_ms, Hold.exclusive_prefix .. counter .. hold_suffix)
  return next_counter - 1, expires_in_ms, hold_suffix
end

return PlainGrant
