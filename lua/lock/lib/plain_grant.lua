-- The fast path that grants a plain lock that is free. `counter` is the value that was just read from the key `tokens`.
local Memory = require("lib.memory")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")

local PlainGrant = {}

-- Whether the counter is intact and has no quarantine. If not, Tokens.grants_begin_in_ms decides.
function PlainGrant.may_grant(counter, highest_token)
  -- Numbers with equally many digits are compared as strings, which is cheaper.
  return counter and #counter == #highest_token and counter > highest_token
end

-- Grants the lock. Returns its token, how long Redis keeps the hold, and the part of the hold that follows the token.
function PlainGrant.write(tokens, counter, hold, owner, ttl_ms)
  local next_counter = redis.pcall("INCR", tokens)
  if type(next_counter) == "table" then -- rare
    -- Redis may be above maxmemory. Any other error is raised by the second attempt.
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
