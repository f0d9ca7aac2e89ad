--- cache.correct_rate_limit: change the cost of an earlier admission to a sliding window.
-- Promises: an extra charge always counts, from now or from the last reservation if that is later. A refund comes only out of the
--   admission's own log entry, and only within keep_ms of the admission. A request id refunds once. No reservation moves.
-- KEYS: fence rate_window outcome?
-- ARGV:
--   per_ms: length of the window, ms; the same in all calls for one log
--   admitted_ms: the time at which the admission counts; 0 = unknown
--   change: the real cost minus the admitted one
--   keep_ms: how long outcomes are kept, ms; it is needed without a request id, too
-- Replies:
--   OK applied: the part of the change that was made
-- Complexity: O(1): a log has about 50 entries at most

-- Called when a client was admitted with an estimated cost and now knows the real one. lib/sliding_window describes the log.
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local SlidingWindow = require("lib.sliding_window")

local ttl_margin_ms = 1000 -- Redis may count a TTL from the start of the script
local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local now_ms, keep_ms = Clock.now_ms(), tonumber(ARGV.keep_ms)
local admitted_ms, change = tonumber(ARGV.admitted_ms), tonumber(ARGV.change)
local window = SlidingWindow.open(redis.call("GET", KEYS.rate_window), now_ms, tonumber(ARGV.per_ms))
local refundable_for_ms = admitted_ms + keep_ms - now_ms

local applied = 0
Memory.ignore_maxmemory(KEYS.fence)
if change > 0 then
  SlidingWindow.store_charge(KEYS.rate_window, window, change)
  applied = change
elseif change < 0 and refundable_for_ms > 0 then
  local refunded = SlidingWindow.store_refund(KEYS.rate_window, window, admitted_ms, -change)
  if refunded > 0 then
    applied = -refunded
    -- Keep the outcome for as long as a refund is possible, so that a late retry cannot refund again.
    keep_ms = math.max(keep_ms, refundable_for_ms + ttl_margin_ms)
  end
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, string.format("%.0f", keep_ms), { OK, applied })
