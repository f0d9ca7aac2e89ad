--- cache.rate_limit: admit a cost to a sliding window, if it has room, or reserve the earliest time at which it has.
-- Promises: no window of per_ms admits more than the limit of its last admission. A refusal, and a cost of 0, change nothing.
--   Nothing is admitted or reserved before an earlier reservation. The log expires when none of it counts any more.
-- KEYS: fence rate_window outcome?
-- ARGV:
--   limit: how much a window admits
--   per_ms: length of the window, ms; the same in all calls for one log
--   cost: at most the limit
--   is_short_of_memory?: 1 = no new log may begin, empty = it may
--   reserve_within_ms?: how far ahead the cost may be reserved; empty = not at all
-- Replies:
--   OK is_allowed remaining retry_after_ms delay_ms?: is_allowed = 1 if the cost was admitted or reserved; how much the window
--     admits now; how long it takes until it admits a cost that it has refused; the time that is left until the reserved one
--   STORE_NEARLY_FULL: there is no log, and none may begin
-- Complexity: O(1): a log has about 50 entries at most
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local SlidingWindow = require("lib.sliding_window")

local denied, allowed = 0, 1
local delay_at = 5 -- where a reply has delay_ms. The kept outcome has the reserved time there.
local now_ms = Clock.now_ms()
local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  if early_reply[delay_at] then
    early_reply[delay_at] = math.max(early_reply[delay_at] - now_ms, 0)
  end
  return early_reply
end
local packed, cost = redis.call("GET", KEYS.rate_window), tonumber(ARGV.cost)
local window = SlidingWindow.open(packed, now_ms, tonumber(ARGV.per_ms))
local room, next_at = SlidingWindow.room(window, tonumber(ARGV.limit), cost)
local reserved_ms
if cost == 0 then
  return { OK, allowed, room, 0 }
elseif cost > room then
  if next_at - now_ms > (tonumber(ARGV.reserve_within_ms) or 0) then
    return { OK, denied, room, next_at - now_ms }
  end
  reserved_ms = next_at
elseif not packed and ARGV.is_short_of_memory == "1" then
  return { STORE_NEARLY_FULL }
end
Memory.ignore_maxmemory(KEYS.fence)
SlidingWindow.store_admission(KEYS.rate_window, window, cost, reserved_ms)
if reserved_ms then
  Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, allowed, 0, 0, reserved_ms })
  return { OK, allowed, 0, 0, reserved_ms - now_ms }
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, allowed, room - cost, 0 })
