--- cache.rate_limit: admit a cost to a sliding window if it has room, or reserve the earliest time at which it will.
-- Promises: no period of per_ms admits more than the limit that its last admission named. A denial or a cost of 0 changes
--   nothing. Nothing is admitted or reserved ahead of an existing reservation. The log expires when its last entry leaves the
--   window.
-- KEYS: fence rate_window outcome?
-- ARGV:
--   limit: how much a window admits
--   per_ms: length of the window, ms; the same in all calls for one log
--   cost: how much to admit, at most the limit
--   is_short_of_memory?: 1 = do not create a new log
--   reserve_within_ms?: how far ahead the cost may be reserved; empty = not at all
--   fingerprint?: hash of the request, empty without a request id. It is listed here to keep its position
--   keep_ms?: how long the outcome is kept, ms
--   with_time?: 1 = the reply to an admission has delay_ms and admitted_ms; empty = only a reservation has delay_ms
-- Replies:
--   OK is_allowed remaining retry_after_ms delay_ms? admitted_ms?: is_allowed = 1 if the cost was admitted or reserved. remaining
--     is the room left now, or at the reserved time. retry_after_ms is the wait until a denied cost fits, and delay_ms the wait
--     until the reserved time. admitted_ms is the time at which the cost counts, 0 = unknown
--   STORE_NEARLY_FULL: the limit has no log yet, and memory is too short to create one
-- Complexity: O(1): a log has about 50 entries at most

-- The Redis key `rate_window` holds the log of recent admissions. lib/sliding_window describes it, and how reservations work.
local Admission = require("cache.lib.admission")
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local SlidingWindow = require("lib.sliding_window")

-- Positions in the reply that is stored for retries. It has the reserved time instead of delay_ms, so that a retry can compute
-- how much of the delay is left.
local remaining_at, reserved_at = 3, 5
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
