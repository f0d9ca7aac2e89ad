-- The general path of lock.acquire: all modes and options, several locks, retries, and the quarantine after a loss of data (see
-- lib/tokens). lock/lib/hold describes the tables `lock` and `own`.
--
-- `proven` and `fence` are the script's arguments, with which the node may vouch for the owner's holds (see Tokens.is_proven).
-- Replies:
--   LIMIT_MISMATCH limit: the semaphore is held with this other limit
--   LOCK_HOLDERS_FULL number: the lock with this number, from 1, already has 10000 shared holders
local Clock = require("lib.clock")
local Memory = require("lib.memory")
local Tokens = require("lib.tokens")
local Limits = require("limits")
local ChangeHold = require("lock.lib.change_hold")
local DescribeHolders = require("lock.lib.describe_holders")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")

local AcquireLocks = {}

-- Converts the script's arguments to the table `request`.
function AcquireLocks.new_request(owner, mode, ttl_ms, detail)
  return { owner = owner, mode = mode == "" and "exclusive" or mode, ttl_ms = ttl_ms, options = Grant.parse_options(detail) }
end

-- Whether the owner may take its existing hold `own` once more.
local function may_reenter(lock, state, own, options, now_ms)
  local own_permits = own.details and own.details.permits or 0
  -- A semaphore that was restored after a loss of data may exceed its limit. Some of its holds had then ended, and it is not
  -- known which, so none may be re-entered. Asking for 0 free permits tests for that.
  local has_permits = own_permits >= options.permits and ChangeHold.reclaim_permits(lock, state, 0, now_ms)
  -- A hold cannot be re-entered if its maximum hold time is over, or if it was restored only to block others.
  return has_permits and Lease.hold_left(own.details, now_ms) > Hold.unconfirmed_ms
end

-- Returns a refusal unless all locks can be granted. Otherwise returns nil, the time, and the owner's existing holds that it
-- re-enters, by the number of the lock. `quarantine_ms` is the time left of a quarantine, or 0.
function AcquireLocks.check(locks, request, quarantine_ms, proven, fence)
  local now_ms = Clock.now_ms()
  local owner, mode, options = request.owner, request.mode, request.options

  local reentered = {}
  local has_new_hold = false
  for number, lock in ipairs(locks) do
    local state = Hold.state_of(lock, now_ms)
    if state.evicted_until then
      return { LOCK_QUARANTINE, state.evicted_until - now_ms }
    end
    if mode == "semaphore" and state.limit and state.limit ~= options.limit then
      return { LIMIT_MISMATCH, state.limit }
    end
    local own = options.is_reentrant and state.mode == mode and Hold.find(lock, owner)
    if own then -- rare
      reentered[number] = may_reenter(lock, state, own, options, now_ms) and own or nil
    end
    local is_new_hold = not reentered[number]
    if is_new_hold and not Grant.try_make_room(lock, state, mode, options.permits, owner, now_ms) then -- rare
      local is_full = mode == "shared" and state.mode == mode and state.live >= Limits.lock_holders_max
      return is_full and { LOCK_HOLDERS_FULL, number } or DescribeHolders.refusal(lock, number, now_ms)
    end
    has_new_hold = has_new_hold or is_new_hold
  end

  -- A quarantine allows no new grant. The owner may only re-enter holds whose state the node vouches for.
  if quarantine_ms > 0 and (has_new_hold or not Tokens.is_proven(proven, fence)) then
    return { LOCK_QUARANTINE, quarantine_ms }
  end
  for number, lock in ipairs(locks) do
    -- A new holder must not overtake waiting requests. An owner that re-enters may, because those requests wait for it.
    if not reentered[number] and redis.call("EXISTS", lock.waiters) == 1 then -- rare
      return DescribeHolders.refusal(lock, number, now_ms)
    end
  end
  return nil, now_ms, reentered
end

-- Grants all locks, and returns the reply. `now_ms` and `reentered` are the results of AcquireLocks.check.
function AcquireLocks.grant(locks, request, now_ms, reentered, events)
  Memory.ignore_maxmemory_for_short_lease(locks[1].tokens, request.ttl_ms)
  return Grant.to_owner(locks, request.owner, request.mode, request.ttl_ms, request.options, now_ms, events, reentered)
end

-- Returns the reply to the retry of a request that was granted. `first_reply` is the stored one.
function AcquireLocks.repeat_reply(locks, first_reply, owner, proven, fence, outcome, attempt_id)
  local now_ms = Clock.now_ms()
  Memory.ignore_maxmemory(locks[1].tokens)
  local is_proven = Tokens.is_proven(proven, fence)
  return Grant.repeat_reply(locks, first_reply, owner, fence, outcome, attempt_id, now_ms, is_proven)
end

return AcquireLocks
