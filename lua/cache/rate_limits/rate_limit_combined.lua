--- cache.rate_limit_combined: decide several concurrent calls of cache.rate_limit that reserve nothing, of any partitions, under
--   one request id. Redis Cluster refuses it, because its keys are in several hash slots.
-- Promises: the same as cache.rate_limit for each call, in order. A call that would fail is skipped, and stops no other.
-- KEYS: fence outcome? entry_fence+ rate_window+
-- ARGV:
--   calls: a MessagePack list with three numbers for each call: its limit, per_ms and cost, as in cache.rate_limit. The limit 0
--     means that the caller has cancelled the call. One argument takes less time than three for each call
--   is_short_of_memory?: 1 = do not create a new log, unless its window is as short as a short lease
-- Replies:
--   OK admitted_ms verdicts[]: admitted_ms is the time at which the costs count. Each call has one verdict and then its remaining
--     room. The verdict is 0 if the call is allowed, -1 if it was skipped, and otherwise the wait until its cost fits, ms
-- Complexity: O(n) with n calls, at most 100

-- Nodes stop using this script after an edit of rate_limit.lua. To keep it, make the same edit here, and delete the next line.
--- @repeats rate_limit.lua f574f7ffed36
local Clock = require("lib.clock")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Limits = require("limits")
local Memory = require("lib.memory")
local SlidingWindow = require("lib.sliding_window")

-- `KEYS.fence` belongs to the partition that stores the outcome, so it must hold for the whole request.
local fence = ARGV.fence
local early_reply = Fence.refusal(redis.call("GET", KEYS.fence), fence) or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end

local keys_per_call, numbers_per_call = 2, 3
local allowed, skipped = 0, -1
local found, now_ms = redis.call("MGET", unpack(KEYS, FIRST.entry_fence, #KEYS)), Clock.now_ms()
local calls, has_memory = cmsgpack.unpack(ARGV.calls), ARGV.is_short_of_memory ~= "1"

-- Each log is unpacked once and stored once, however many calls it has. Both tables have unpacked logs by their Redis key.
local windows, charged = {}, {}
local reply, has_skipped = { OK, now_ms }, false
for index = 0, #found / keys_per_call - 1 do
  local keys_at, numbers_at = keys_per_call * index, numbers_per_call * index
  local key, window_fence, packed = KEYS[FIRST.rate_window + keys_at], found[keys_at + 1], found[keys_at + 2]
  local limit, per_ms, cost = calls[numbers_at + 1], calls[numbers_at + 2], calls[numbers_at + 3]
  local may_have_log = packed or has_memory or per_ms <= Limits.lease_ms_short
  local may_run = limit > 0 and window_fence == fence and may_have_log
  if may_run and not windows[key] then
    -- A damaged log fails only its own call, which gets the error when it is sent alone.
    local is_readable, opened = pcall(SlidingWindow.open, packed, now_ms, per_ms)
    windows[key] = is_readable and opened
  end

  local window = may_run and windows[key]
  local verdict, remaining = skipped, 0
  if window then
    local room, next_at = SlidingWindow.room(window, limit, cost)
    if cost > room then
      verdict, remaining = next_at - now_ms, room
    else
      verdict, remaining = allowed, room - cost
    end
    if verdict == allowed and cost > 0 then
      SlidingWindow.add(window, cost, now_ms)
      charged[key] = window
    end
  else
    has_skipped = true
  end
  reply[2 * index + 3], reply[2 * index + 4] = verdict, remaining
end

-- A skipped call is sent again under another id, so a late duplicate of this request must find the outcome and skip it too.
if not next(charged) and not has_skipped then
  return reply
end
Memory.ignore_maxmemory(KEYS.fence)
for key, window in pairs(charged) do
  SlidingWindow.store(key, window)
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
