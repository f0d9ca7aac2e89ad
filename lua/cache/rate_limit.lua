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
--   fingerprint?: of the request, empty without a request id. It is listed to keep its position
--   keep_ms?: how long the outcome is kept, ms
--   with_time?: 1 = the reply to an admission has delay_ms and admitted_ms; empty = only a reservation has delay_ms
-- Replies:
--   OK is_allowed remaining retry_after_ms delay_ms? admitted_ms?: is_allowed = 1 if the cost was admitted or reserved; how much
--     the window admits now, or at the reserved time; how long it takes until it admits a cost that it has refused; the time that
--     is left until the reserved one; the time at which the cost counts, 0 = unknown
--   STORE_NEARLY_FULL: there is no log, and none may begin
-- Complexity: O(1): a log has about 50 entries at most
local Admission = require("cache.lib.admission")
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local SlidingWindow = require("lib.sliding_window")

local remaining_at, reserved_at = 3, 5 -- in a kept reply, which has the reserved time in place of delay_ms
local now_ms = Clock.now_ms()

local function admission_reply(remaining, reserved_ms, admitted_ms)
  local delay_ms = reserved_ms and math.max(reserved_ms - now_ms, 0)
  if ARGV.with_time == "1" then
    return { OK, Admission.allowed, remaining, 0, delay_ms or 0, admitted_ms }
  end
  return { OK, Admission.allowed, remaining, 0, delay_ms }
end

local early_reply, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if is_refused then
  return early_reply
elseif early_reply then
  local reserved_ms = early_reply[reserved_at]
  return admission_reply(early_reply[remaining_at], reserved_ms, Admission.kept_time(KEYS.outcome, reserved_ms))
end
local packed, limit, cost = redis.call("GET", KEYS.rate_window), tonumber(ARGV.limit), tonumber(ARGV.cost)
local window = SlidingWindow.open(packed, now_ms, tonumber(ARGV.per_ms))
local room, next_at = SlidingWindow.room(window, limit, cost)
local reserved_ms
if cost == 0 then
  return { OK, Admission.allowed, room, 0 }
elseif cost > room then
  if next_at - now_ms > (tonumber(ARGV.reserve_within_ms) or 0) then
    return { OK, Admission.denied, room, next_at - now_ms }
  end
  reserved_ms = next_at
elseif not packed and ARGV.is_short_of_memory == "1" then
  return { STORE_NEARLY_FULL }
end
Memory.ignore_maxmemory(KEYS.fence)
local used = SlidingWindow.store_admission(KEYS.rate_window, window, cost, reserved_ms)
local remaining, admitted_ms = limit - used, reserved_ms or now_ms
Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, Admission.allowed, remaining, 0, reserved_ms }, admitted_ms)
return admission_reply(remaining, reserved_ms, admitted_ms)
