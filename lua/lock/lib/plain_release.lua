-- The fast paths of lock.release, which end plain holds: those that are exclusive and have no options (see lock/lib/hold).
--
-- `hold`, `waiters`, `events` and `ended_holds` are Redis keys. The script has checked that the owner has a plain hold on the first
-- lock, and has read its `token` and `ttl_ms`. `named_tokens` is the script's argument `tokens`, which is empty for any hold.
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Limits = require("limits")
local Hold = require("lock.lib.hold")
local MultiLock = require("lock.lib.multi_lock")
local PlainTurns = require("lock.lib.plain_turns")
local ReleaseReply = require("lock.lib.release_reply")
local Turns = require("lock.lib.turns")

local PlainRelease = {}

-- Ends one hold. Returns the reply, and whether requests wait, for which the caller must then call PlainRelease.pass_on. Returns
-- nothing if the general path is needed.
function PlainRelease.one(hold, waiters, events, ended_holds, token, ttl_ms, named_tokens)
  -- A single EXISTS detects the most common case: nobody waits, and no events are recorded.
  local must_notify = redis.call("EXISTS", waiters, events) > 0
  if named_tokens ~= "" and named_tokens ~= token then
    return
  end
  -- This path can notify waiting requests, but not if events are recorded, or if `ended_holds` exists, which guards holds against
  -- eviction (see lock/lib/eviction_guard).
  if must_notify and redis.call("EXISTS", events, ended_holds) > 0 then
    return
  end
  -- DEL must be the first write, so that the script also runs above maxmemory (see lib/memory).
  redis.call("DEL", hold)
  if ttl_ms - Limits.lease_ms_short > 0 then -- rare
    -- Nodes keep track of long leases, so the reply names the one that has ended.
    return ReleaseReply.of_first_call(token + 0, ReleaseReply.one_exit, OK, ReleaseReply.not_reentrant, token), must_notify
  end
  return token + 0, must_notify -- a bare number is short for { OK, token }
end

-- Gives the first waiting request its turn at a lock that PlainRelease.one has freed. `lock` is a table of its Redis keys.
function PlainRelease.pass_on(lock, fence, wake_channel)
  local counter = tonumber(redis.call("GET", lock.tokens) or nil) -- nil in a quarantine
  -- A lower counter means that Redis has lost data.
  local may_grant = counter and counter > CounterLoss.first_count(fence)
  local has_given_turn = may_grant and PlainTurns.give(lock, Clock.now_ms(), wake_channel)
  if not has_given_turn then -- rare
    Turns.pass_on(lock, "exclusive", fence, wake_channel)
  end
end

-- Ends the holds on several locks, and returns the reply. Changes and returns nothing unless all are plain holds of this owner,
-- nobody waits, and no events are recorded. The Redis keys of the second lock begin at keys[from].
function PlainRelease.several(hold, waiters, events, token, ttl_ms, named_tokens, owner, keys, from)
  if redis.call("EXISTS", waiters, events) > 0 then
    return
  end
  local hold_keys = { hold }
  local found_tokens = token -- separated by spaces, as in named_tokens
  local long_token = ttl_ms - Limits.lease_ms_short > 0 and token or ""
  local reply = ReleaseReply.of_first_call(token + 0, ReleaseReply.one_exit, OK, ReleaseReply.not_reentrant, long_token)
  for at = from, #keys, MultiLock.keys_per_lock do
    local other_token, other_ttl_ms, holder = string.match(redis.call("GET", keys[at]) or "", Hold.plain_pattern)
    if holder ~= owner or redis.call("EXISTS", keys[at + MultiLock.waiters_offset]) == 1 then
      return
    end
    hold_keys[#hold_keys + 1] = keys[at]
    found_tokens = found_tokens .. " " .. other_token
    reply[#reply + 1] = OK
    reply[#reply + 1] = ReleaseReply.not_reentrant
    reply[#reply + 1] = other_ttl_ms - Limits.lease_ms_short > 0 and other_token or ""
  end
  if named_tokens == "" or named_tokens == found_tokens then
    redis.call("DEL", unpack(hold_keys))
    return reply
  end
end

return PlainRelease
