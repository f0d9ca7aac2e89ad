--- lock.acquire: grant leases on one or more locks of a partition, all or none, or report who holds one of them.
-- Promises: while a lease runs by Redis time, a lock has either one exclusive holder, or only shared holders, or semaphore
--   holders whose permits do not exceed the limit. Every grant has a higher token than all earlier ones of this partition,
--   except when a re-entrant hold is taken again. While requests wait in the queue, no other request is granted the lock.
-- KEYS: fence tokens lock_events hold waiters readers reader_holds ended_holds outcome? locks
-- ARGV:
--   owner: owner string of the request
--   ttl_ms: length of the lease, ms
--   highest_token: highest token of this partition that the caller knows, or the first number of the generation
--   mode?: shared or semaphore, empty = exclusive
--   detail?: further options (see lock/lib/grant), empty = a plain lock
--   caller?: id of this attempt, hexadecimal (see lock/lib/reply_recipients); empty without a request id
--   guard=0: 1 = Redis may evict keys, so the holds are guarded (see lock/lib/eviction_guard)
--   proven=0: generation in whose quarantine the owner's hold may be re-entered (see is_proven in lib/tokens)
-- Replies:
--   OK (from lock/lib/grant): the locks are granted. The reply has each lock's fencing token
--   LOCK_HELD (from lock/lib/describe_holders): a lock is held or waited for, so none is granted. The reply lists its holders
--   LOCK_QUARANTINE (from lib/tokens): Redis lost data or evicted a hold, so a lock may have an unknown holder
--   LOCK_RELEASED (from lock/lib/grant): this is the retry of a granted request, and one of its holds has ended since
--   LIMIT_MISMATCH limit: the semaphore is held with this other limit
--   LOCK_HOLDERS_FULL number: the lock with this number, from 1, already has 10000 shared holders
-- Complexity: O(n log h) with n locks, at most 16, and h holders; removes at most 100 ended leases of each lock, 1000 of a
--   semaphore

-- Tries once to acquire the locks, and never joins a wait queue: lock.wait does that. Most requests are "plain", which means
-- exclusive and without options, and end in one of the fast paths. lock/lib/hold describes what a grant stores.
local Clock = require("lib.clock")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local TimeBound = require("lib.time_bound")
local Tokens = require("lib.tokens")
local Limits = require("limits")
local ChangeHold = require("lock.lib.change_hold")
local DescribeHolders = require("lock.lib.describe_holders")
local Events = require("lock.lib.events")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")
local MultiLock = require("lock.lib.multi_lock")
local PlainGrant = require("lock.lib.plain_grant")

-- In the short form of a call, the node omits unused optional arguments, and sends "<" and latest_ms last (see lib/time_bound).
-- Take care with a new argument: if it can come last and begin with "<", this code would mistake it for the bound.
local latest_ms, last_argument = ARGV.latest_ms, ARGV[#ARGV]
if string.byte(last_argument) == TimeBound.short_form_mark then
  latest_ms = string.sub(last_argument, 2)
  ARGV[#ARGV] = nil -- luacheck: ignore 122
end
local fence = redis.call("GET", KEYS.fence)
local counter = redis.call("GET", KEYS.tokens)
if fence ~= ARGV.fence then
  return Fence.refusal(fence, ARGV.fence)
end
local late = TimeBound.refusal(latest_ms)
if late then
  return late
end
local first_outcome, is_refused
if ARGV.fingerprint ~= "" then
  first_outcome, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
  if is_refused then
    return first_outcome
  end
end

-- The fast paths grant free locks to a plain request, or refuse it if the first lock has a plain hold. They come first because
-- the build defines a module's functions where they are first needed, and defining those of the general path takes longer than a
-- whole fast path.
local highest, ttl_ms = ARGV.highest_token, ARGV.ttl_ms
local may_grant = PlainGrant.may_grant(counter, highest)
local is_plain = may_grant and not first_outcome and ARGV.mode == "" and ARGV.detail == "" and ARGV.guard == "0"
local hold -- the stored hold of the first lock, if a fast path has read it
if is_plain and not KEYS[FIRST.other_hold] then
  -- One lock. A single EXISTS detects the most common case: it is free, nobody waits, and no events are recorded.
  local is_free_without_events = redis.call("EXISTS", KEYS.hold, KEYS.waiters, KEYS.lock_events) == 0
  if not is_free_without_events then
    hold = redis.call("GET", KEYS.hold)
  end
  if is_free_without_events or (not hold and redis.call("EXISTS", KEYS.waiters) == 0) then
    local token = PlainGrant.write(KEYS.tokens, counter, KEYS.hold, ARGV.owner, ttl_ms)
    if not is_free_without_events then
      Events.record(KEYS.lock_events, "granted", KEYS.hold, ARGV.owner, counter, "exclusive", "ttl_ms", ttl_ms)
    end
    if ARGV.fingerprint ~= "" then
      local reply = { OK, token, ttl_ms + 0, Grant.about_plain }
      Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply, ARGV.caller)
    end
    -- A bare number is the cheaper form of the reply { OK, token }.
    return token
  end
elseif is_plain then
  -- Several locks. This path requires that all are free, nobody waits, and no events are recorded.
  local are_free = redis.call("EXISTS", KEYS.hold, KEYS.waiters, KEYS.lock_events) == 0
  for at = FIRST.other_hold, #KEYS, MultiLock.keys_per_lock do
    are_free = are_free and redis.call("EXISTS", KEYS[at], KEYS[at + MultiLock.waiters_offset]) == 0
  end
  if are_free then
    local first_token, expires_in_ms, hold_suffix = PlainGrant.write(KEYS.tokens, counter, KEYS.hold, ARGV.owner, ttl_ms)
    local lease_ms = ttl_ms + 0
    local reply = { OK, first_token, lease_ms, Grant.about_plain }
    local other_count = (#KEYS - FIRST.other_hold + 1) / MultiLock.keys_per_lock
    local token = redis.call("INCRBY", KEYS.tokens, other_count) - other_count
    for at = FIRST.other_hold, #KEYS, MultiLock.keys_per_lock do
      redis.call("PSETEX", KEYS[at], expires_in_ms, string.format(Hold.exclusive_format, token, hold_suffix))
      reply[#reply + 1] = token
      reply[#reply + 1] = lease_ms
      reply[#reply + 1] = Grant.about_plain
      token = token + 1
    end
    return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply, ARGV.caller)
  end
  hold = redis.call("GET", KEYS.hold)
end
if hold then
  local refusal = DescribeHolders.refusal_if_plain(hold, KEYS.hold, KEYS.waiters)
  if refusal then
    return refusal
  end
end

-- The general path handles all modes and options, retries, and the quarantine after a loss of data (see lib/tokens).
local begins_in_ms = 0
if not may_grant then
  begins_in_ms = Tokens.grants_begin_in_ms(counter, highest)
  if not begins_in_ms then
    return { FENCE_MISSING }
  end
end
local locks = MultiLock.locks_from(KEYS.wait_queue, KEYS, FIRST.other_hold, ARGV.guard)
local now_ms = Clock.now_ms()
local owner = ARGV.owner
local mode = ARGV.mode == "" and "exclusive" or ARGV.mode
if first_outcome then
  Memory.ignore_maxmemory(KEYS.tokens)
  local is_proven = Tokens.is_proven(ARGV.proven, fence)
  return Grant.repeat_reply(locks, first_outcome, owner, ARGV.fence, KEYS.outcome, ARGV.caller, now_ms, is_proven)
end

local options = Grant.parse_options(ARGV.detail)
local reentered = {} -- the owner's existing holds that it re-enters, by the number of the lock
local reentered_count = 0
local blocked_number -- the number of the first lock that cannot be granted
for number, lock in ipairs(locks) do
  local state = Hold.state_of(lock, now_ms)
  if state.evicted_until then
    return { LOCK_QUARANTINE, state.evicted_until - now_ms }
  end
  if mode == "semaphore" and state.limit and state.limit ~= options.limit then
    return { LIMIT_MISMATCH, state.limit }
  end
  local own = options.is_reentrant and state.mode == mode and Hold.find(lock, owner)
  if own then
    local own_permits = own.details and own.details.permits or 0
    -- A semaphore that was restored after a loss of data may exceed its limit. Some of its holds had then ended, and it is not
    -- known which, so none may be re-entered. Asking for 0 free permits tests for that.
    local has_permits = own_permits >= options.permits and ChangeHold.reclaim_permits(lock, state, 0, now_ms)
    -- A hold cannot be re-entered if its maximum hold time is over, or if it was restored only to block others.
    if has_permits and Lease.hold_left(own.details, now_ms) > Hold.in_doubt_ms then
      reentered[number] = own
      reentered_count = reentered_count + 1
    end
  end
  if not reentered[number] and not Grant.try_make_room(lock, state, mode, options.permits, owner, now_ms) then
    if mode == "shared" and state.mode == mode and state.live >= Limits.lock_holders_max then
      return { LOCK_HOLDERS_FULL, number }
    end
    blocked_number = number
    break
  end
end
if not blocked_number then
  -- A quarantine allows no new grant. The owner may only re-enter holds whose state the node vouches for.
  if begins_in_ms > 0 and not (Tokens.is_proven(ARGV.proven, fence) and reentered_count == #locks) then
    return { LOCK_QUARANTINE, begins_in_ms }
  end
  for number, lock in ipairs(locks) do
    -- A new holder must not overtake waiting requests. An owner that re-enters may, because those requests wait for it.
    if not reentered[number] and redis.call("EXISTS", lock.waiters) == 1 then
      blocked_number = number
      break
    end
  end
end
if blocked_number then
  return DescribeHolders.refusal(locks[blocked_number], blocked_number, now_ms)
end
Memory.ignore_maxmemory_if_short(KEYS.tokens, ttl_ms)
local reply = Grant.to_owner(locks, owner, mode, ttl_ms, options, now_ms, KEYS.lock_events, reentered)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply, ARGV.caller)
