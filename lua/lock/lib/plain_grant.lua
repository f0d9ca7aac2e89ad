-- The fast paths of lock.acquire, which grant free locks to an exclusive request without options. PlainGrant.one is a complete
-- simple lock. lock/lib/hold describes what a grant stores.
--
-- `hold`, `waiters`, `events` and `tokens` are Redis keys. `counter` is the value that the script has just read from `tokens`,
-- which is normally the next fencing token (see lib/tokens).
local Memory = require("lib.memory")
local DescribeHolders = require("lock.lib.describe_holders")
local Events = require("lock.lib.events")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")
local MultiLock = require("lock.lib.multi_lock")

local PlainGrant = {}

-- Takes the next token, and stores the hold until its lease ends. Returns the token, how long Redis keeps the hold, and the stored
-- text after the token. Further locks of the request reuse the last two.
local function write_hold(hold, tokens, counter, owner, ttl_ms)
  local next_counter = redis.pcall("INCR", tokens)
  if type(next_counter) == "table" then -- rare
    -- INCR has failed, probably because Redis is above maxmemory. The second attempt raises any error that remains.
    Memory.ignore_maxmemory_for_short_lease(tokens, ttl_ms)
    next_counter = redis.call("INCR", tokens)
  end
  -- Redis keeps the hold a little longer than the lease, in case its clock is faster than the holder's. This is Lease.redis_ms.
  local expires_in_ms = math.ceil(ttl_ms * Lease.fast / Lease.slow)
  local hold_suffix = " " .. ttl_ms .. Hold.without_details .. owner
  redis.call("PSETEX", hold, expires_in_ms, Hold.exclusive_prefix .. counter .. hold_suffix)
  return next_counter - 1, expires_in_ms, hold_suffix
end

-- Grants a lock that is free and that nobody waits for, and returns the token. Returns nil and the refusal LOCK_HELD if the lock
-- has a plain hold. Returns nothing in all other cases, which need the general path.
function PlainGrant.one(hold, waiters, events, tokens, counter, owner, ttl_ms)
  -- A single EXISTS detects the most common case: the lock is free, nobody waits, and no events are recorded.
  if redis.call("EXISTS", hold, waiters, events) == 0 then
    local token = write_hold(hold, tokens, counter, owner, ttl_ms)
    return token
  end
  local stored = redis.call("GET", hold)
  if stored then -- rare
    return nil, DescribeHolders.refusal_if_plain(stored, hold, waiters)
  end
  -- The lock is free. If nobody waits either, the first EXISTS has found `events`, so the grant must be recorded.
  if redis.call("EXISTS", waiters) == 0 then -- rare
    local token = write_hold(hold, tokens, counter, owner, ttl_ms)
    Events.record(events, "granted", hold, owner, counter, "exclusive", "ttl_ms", ttl_ms)
    return token
  end
end

-- Like PlainGrant.one for several locks, but returns the whole reply instead of a token, and grants nothing while events are
-- recorded. `hold` and `waiters` belong to the first lock, and the Redis keys of the second begin at keys[from].
function PlainGrant.several(hold, waiters, events, tokens, counter, owner, ttl_ms, keys, from)
  local are_free = redis.call("EXISTS", hold, waiters, events) == 0
  for at = from, #keys, MultiLock.keys_per_lock do
    are_free = are_free and redis.call("EXISTS", keys[at], keys[at + MultiLock.waiters_offset]) == 0
  end
  if not are_free then -- rare
    local stored = redis.call("GET", hold)
    return nil, stored and DescribeHolders.refusal_if_plain(stored, hold, waiters)
  end
  local first_token, expires_in_ms, hold_suffix = write_hold(hold, tokens, counter, owner, ttl_ms)
  local lease_ms = ttl_ms + 0
  local reply = { OK, first_token, lease_ms, Grant.about_plain }
  local other_count = (#keys - from + 1) / MultiLock.keys_per_lock
  local token = redis.call("INCRBY", tokens, other_count) - other_count
  for at = from, #keys, MultiLock.keys_per_lock do
    redis.call("PSETEX", keys[at], expires_in_ms, string.format(Hold.exclusive_format, token, hold_suffix))
    reply[#reply + 1] = token
    reply[#reply + 1] = lease_ms
    reply[#reply + 1] = Grant.about_plain
    token = token + 1
  end
  return reply
end

-- Whether the counter is above the highest token that the node knows, and there is no quarantine. This quick test can also fail
-- for a valid counter, so the general path then asks Tokens.grants_begin_in_ms.
function PlainGrant.may_grant(counter, highest_token)
  -- Numbers of equal length can be compared as strings, which is cheaper. In a quarantine the value is longer, and fails.
  return counter and #counter == #highest_token and counter > highest_token
end

return PlainGrant
