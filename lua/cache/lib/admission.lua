-- Checks a request against several rate limits, and charges its cost to all of them or none. Each limit has a log of its
-- admissions (see lib/sliding_window).
--
-- A retry must report the time of the original admission, which cache.correct_rate_limit needs. That time is stored in the
-- request's outcome (see lib/idempotency) beside the reply.
-- Replies:
--   STORE_NEARLY_FULL: a limit has no log yet, and memory is too short to create one
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local SlidingWindow = require("lib.sliding_window")

local Admission = {}

Admission.denied, Admission.allowed = 0, 1
Admission.args_per_limit = 4
-- The position of wait_ms in the reply. The stored reply has the reserved time there, or 0, so that a retry can compute how much
-- of the wait is left.
Admission.wait_at = 3
local no_time = 0

-- Reads the time of the admission from a stored outcome, or 0 if it is unknown. Earlier releases stored only the time of a
-- reservation, in the reply, which the caller passes as `reserved_ms`.
function Admission.kept_time(outcome, reserved_ms)
  local stored = cmsgpack.unpack(redis.call("GET", outcome))
  return stored[Idempotency.admitted_at] or reserved_ms or no_time
end

-- Removes a stored outcome if it is that of an admission at `admitted_ms`, so that its request id counts again.
function Admission.forget(outcome, admitted_ms)
  local packed = redis.call("GET", outcome)
  if packed and cmsgpack.unpack(packed)[Idempotency.admitted_at] == admitted_ms then
    redis.call("UNLINK", outcome)
  end
end

-- Builds one item of the list `limits` for admit_to_all. `may_begin` says whether a missing log may be created.
function Admission.parse_limit(key, limit, per_ms, cost, is_short_of_memory)
  return { key = key, limit = tonumber(limit), per_ms = tonumber(per_ms), cost = tonumber(cost), may_begin = is_short_of_memory ~= "1" }
end

-- Admits the costs now, or reserves the earliest time at which all limits have room, if that is within `reserve_within_ms`.
-- Returns the reply of cache.rate_limits. After OK, it also returns the time at which the costs count, or 0 if nothing was
-- charged.
function Admission.admit_to_all(limits, reserve_within_ms, fence, outcome, fingerprint, keep_ms)
  local now_ms = Clock.now_ms()
  local early_reply, is_refused = Idempotency.find_outcome(outcome, fingerprint)
  if is_refused then
    return early_reply
  elseif early_reply then
    local reserved_ms = early_reply[Admission.wait_at]
    early_reply[Admission.wait_at] = math.max(reserved_ms - now_ms, 0)
    return early_reply, Admission.kept_time(outcome, reserved_ms)
  end

  local charges, remaining, admitted_ms, lacks_memory = {}, {}, now_ms, false
  for position, limit in ipairs(limits) do
    local packed = redis.call("GET", limit.key)
    local window = SlidingWindow.open(packed, now_ms, limit.per_ms)
    local room, next_at = SlidingWindow.room(window, limit.limit, limit.cost)
    remaining[position] = room
    if limit.cost > 0 then
      charges[#charges + 1] = { window = window, position = position }
      admitted_ms = math.max(admitted_ms, next_at)
      lacks_memory = lacks_memory or not (packed or limit.may_begin)
    end
  end
  local wait_ms = admitted_ms - now_ms
  if #charges == 0 then
    return { OK, Admission.allowed, 0, unpack(remaining) }, no_time
  elseif wait_ms > (tonumber(reserve_within_ms) or 0) then
    return { OK, Admission.denied, wait_ms, unpack(remaining) }, no_time
  elseif lacks_memory then
    return { STORE_NEARLY_FULL }
  end

  local reserved_ms = wait_ms > 0 and admitted_ms or nil
  Memory.ignore_maxmemory(fence)
  for _, charge in ipairs(charges) do
    local limit = limits[charge.position]
    local used = SlidingWindow.store_admission(limit.key, charge.window, limit.cost, reserved_ms)
    remaining[charge.position] = limit.limit - used
  end
  Idempotency.keep_outcome(outcome, fingerprint, keep_ms, { OK, Admission.allowed, reserved_ms or 0, unpack(remaining) }, admitted_ms)
  return { OK, Admission.allowed, wait_ms, unpack(remaining) }, admitted_ms
end

return Admission
