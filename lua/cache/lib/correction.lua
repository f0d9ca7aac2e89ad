-- Changes the cost of an earlier admission to a rate limit. lib/sliding_window describes the log of admissions.
local Clock = require("lib.clock")
local Memory = require("lib.memory")
local SlidingWindow = require("lib.sliding_window")

local Correction = {}

local ttl_margin_ms = 1000 -- Redis may count a TTL from the start of the script
local refund_ms_max = 3600000

-- Returns for how long after its admission a cost can be refunded. Each refund needs memory for that time, because only its
-- outcome prevents a second one. So a long window gets an hour. A cost counts a little longer than per_ms, and never twice as long.
local function refund_period_ms(per_ms, keep_ms)
  return math.max(keep_ms, math.min(2 * per_ms, refund_ms_max))
end

-- Returns the part of `change` that was made, and as a text for how many ms the outcome of the correction must be kept.
function Correction.apply(fence, rate_window, per_ms, admitted_ms, change, keep_ms)
  local now_ms = Clock.now_ms()
  local window = SlidingWindow.open(redis.call("GET", rate_window), now_ms, per_ms)
  local refundable_for_ms = admitted_ms + refund_period_ms(per_ms, keep_ms) - now_ms
  local applied, outcome_ms = 0, keep_ms
  Memory.ignore_maxmemory(fence)
  if change > 0 then
    SlidingWindow.store_charge(rate_window, window, change)
    applied = change
  elseif change < 0 and refundable_for_ms > 0 then
    local refunded = SlidingWindow.store_refund(rate_window, window, admitted_ms, -change)
    if refunded > 0 then
      applied = -refunded
      -- Keep the outcome for as long as a refund is possible, so that a late retry cannot refund again.
      outcome_ms = math.max(keep_ms, refundable_for_ms + ttl_margin_ms)
    end
  end
  return applied, string.format("%.0f", outcome_ms)
end

return Correction
