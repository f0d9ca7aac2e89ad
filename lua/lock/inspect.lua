--- lock.inspect: show the current holders of a lock and the requests that wait for it.
-- Promises: changes nothing. Holders whose lease ended are left out.
-- KEYS: fence hold readers reader_holds waiters waiter_info tokens ended_holds
-- ARGV:
--   bytes_max=0: the list of holders ends once their owners and metadata have this many bytes; 0 = no limit
-- Replies:
--   OK mode:text limit count waiting waiters[owner:text mode:text waits_ms?] forgotten_ms? holders[owner:text token:digits
--     expires_in_ms about:bytes]: as in LOCK_HELD of lock/lib/describe_holders. `waiters` has the first 100 waiting requests, and
--     how long each has waited. forgotten_ms is for how long the lock may have a holder that Redis has lost, 0 = it has none
-- Complexity: O(log h + log w) with h holders and w waiting requests
-- Retry: read-only
local Clock = require("lib.clock")
local Fence = require("lib.fence")
local TimeBound = require("lib.time_bound")
local Tokens = require("lib.tokens")
local Limits = require("limits")
local DescribeHolders = require("lock.lib.describe_holders")
local EvictionGuard = require("lock.lib.eviction_guard")
local Hold = require("lock.lib.hold")
local WaitQueue = require("lock.lib.wait_queue")

local found = redis.call("MGET", KEYS.fence, KEYS.hold, KEYS.tokens)
local installed, hold, counter = found[1], found[2], found[3]
if installed ~= ARGV.fence then
  return Fence.refusal(installed, ARGV.fence)
end
local late = TimeBound.refusal(ARGV.latest_ms)
if late then
  return late
end

-- The fast path: the lock is free or has an exclusive hold without options, nobody waits, and Redis cannot have lost a hold.
-- `tonumber` rules out a quarantine (see lib/tokens). The absence of ended_holds rules out a detected eviction (see
-- lock/lib/eviction_guard).
local token, holder = string.match(hold or "", Hold.plain_holder_pattern)
if (token or not hold) and tonumber(counter or nil) and redis.call("EXISTS", KEYS.waiters, KEYS.ended_holds) == 0 then
  if not token then
    return { OK, "", 0, 0, 0, {}, 0 }
  end
  return { OK, "exclusive", 0, 1, 0, {}, 0, holder, token, redis.call("PTTL", KEYS.hold), "" }
end

local lock, bytes_max, waiters = KEYS.lock, tonumber(ARGV.bytes_max), {}
local now_ms = Clock.now_ms()
local mode, limit, count, holders = DescribeHolders.list(lock, now_ms, bytes_max > 0 and bytes_max or math.huge)
local page = redis.call("ZRANGE", lock.waiters, 0, Limits.lock_waiters_shown_max - 1, "WITHSCORES")
for at = 1, #page, 2 do
  local waiter, joined_us = page[at], page[at + 1]
  local info = redis.call("HGET", lock.waiter_info, waiter)
  if info then -- Redis may have evicted the records
    local _, wanted, _, _, _, owner = WaitQueue.parse_waiter(info)
    waiters[#waiters + 1] = owner
    waiters[#waiters + 1] = wanted
    waiters[#waiters + 1] = math.max(0, math.floor(now_ms - joined_us / 1000))
  end
end
local forgotten_ms = Tokens.quarantine_left(counter) or 0
forgotten_ms = math.max(forgotten_ms, (EvictionGuard.evicted_until(lock, now_ms) or 0) - now_ms)
return { OK, mode, limit, count, redis.call("ZCARD", lock.waiters), waiters, forgotten_ms, unpack(holders) }
