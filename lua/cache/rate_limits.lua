--- cache.rate_limits: admit costs to several sliding windows at one time: now, or the earliest at which all have room.
-- Promises: those of cache.rate_limit, for each log. All logs record their cost at the same time, or none does. A limit with a
--   cost of 0 is only read, and delays nothing.
-- KEYS: fence outcome? rate_window+
-- ARGV:
--   reserve_within_ms?: how far ahead the costs may be reserved; empty = not at all
--   limit+: how much a window admits
--   per_ms+: length of the window, ms; the same in all calls for one log
--   cost+: at most the limit
--   is_short_of_memory?+: 1 = this log may not begin, empty = it may
-- Replies:
--   OK is_allowed wait_ms remaining[]: is_allowed = 1 if the costs were admitted or reserved; the time that is left until all
--     windows have room for them; how much each window admits now
--   STORE_NEARLY_FULL: a log is missing, and may not begin
-- Complexity: O(n) with n different logs, at most 8, of about 50 entries each
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local SlidingWindow = require("lib.sliding_window")

local denied, allowed = 0, 1
local wait_at = 3 -- where a reply has wait_ms. The kept outcome has the reserved time there, or 0.
local args_per_limit = 4
local now_ms = Clock.now_ms()
local early_reply, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  if not is_refused then
    early_reply[wait_at] = math.max(early_reply[wait_at] - now_ms, 0)
  end
  return early_reply
end

local charges, remaining, admitted_ms, lacks_memory = {}, {}, now_ms, false
for at = FIRST.rate_window, #KEYS do
  local offset = args_per_limit * (at - FIRST.rate_window)
  local packed, cost = redis.call("GET", KEYS[at]), tonumber(ARGV[FIRST.cost + offset])
  local window = SlidingWindow.open(packed, now_ms, tonumber(ARGV[FIRST.per_ms + offset]))
  local room, next_at = SlidingWindow.room(window, tonumber(ARGV[FIRST.limit + offset]), cost)
  remaining[#remaining + 1] = room
  if cost > 0 then
    charges[#charges + 1] = { key = KEYS[at], window = window, cost = cost, position = #remaining }
    admitted_ms = math.max(admitted_ms, next_at)
    lacks_memory = lacks_memory or (not packed and ARGV[FIRST.is_short_of_memory + offset] == "1")
  end
end
local wait_ms = admitted_ms - now_ms
if #charges == 0 then
  return { OK, allowed, 0, unpack(remaining) }
elseif wait_ms > (tonumber(ARGV.reserve_within_ms) or 0) then
  return { OK, denied, wait_ms, unpack(remaining) }
elseif lacks_memory then
  return { STORE_NEARLY_FULL }
end

local reserved_ms = wait_ms > 0 and admitted_ms or nil
Memory.ignore_maxmemory(KEYS.fence)
for _, charge in ipairs(charges) do
  SlidingWindow.store_admission(charge.key, charge.window, charge.cost, reserved_ms)
  remaining[charge.position] = reserved_ms and 0 or remaining[charge.position] - charge.cost
end
Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, allowed, reserved_ms or 0, unpack(remaining) })
return { OK, allowed, wait_ms, unpack(remaining) }
