-- A sliding window of `per_ms`, in which a limited count is admitted. Its memory does not depend on the limit.
--
-- Its log is a list of time and count, oldest first, and is stored packed. Admissions within one of `slots` parts of the window
-- share an entry with the time of the last. So a log stays short, and a window never has too many admissions.
--
-- A reservation is an entry in the future. A log with one is followed by a second packed value, the time of the last. That tells it
-- from an entry that lies ahead because the clock was put back. Earlier releases read only the list.
-- Nothing is admitted before the last reservation, so a log keeps only the window that ends there.
local SlidingWindow = {}

local slots = 50

-- The entries of a log from a time on, and the sum of their counts.
local function entries_since(stored, since_ms)
  local log, sum = {}, 0
  for at = 1, #stored, 2 do
    local admitted_ms, count = stored[at], stored[at + 1]
    if admitted_ms >= since_ms then
      log[#log + 1], log[#log + 2], sum = admitted_ms, count, sum + count
    end
  end
  return log, sum
end

-- The entries of a packed log, if there is one, that are still in the window, and the sum of their counts. Times are cut to whole
-- milliseconds, so an entry stays for one more.
function SlidingWindow.open(packed, now_ms, per_ms)
  local stored, reserved_until = {}, nil
  if packed then
    stored, reserved_until = cmsgpack.unpack(packed)
  end
  local log, sum = entries_since(stored, now_ms - per_ms)
  return { log = log, sum = sum, now_ms = now_ms, per_ms = per_ms, reserved_until = reserved_until }
end

-- How much a window admits now, and when it admits `count`, which is at most `limit`. Reservations come first.
function SlidingWindow.room(window, limit, count)
  local log, sum, next_at, at = window.log, window.sum, window.now_ms, 1
  while sum + count > limit do
    local admitted_ms, admitted = log[at], log[at + 1]
    next_at, sum, at = admitted_ms + window.per_ms + 1, sum - admitted, at + 2
  end
  if window.reserved_until and window.reserved_until > window.now_ms then
    return 0, math.max(next_at, window.reserved_until)
  end
  return math.max(limit - window.sum, 0), next_at
end

-- Adds an admission, now or at the later time `reserved_ms`. Returns the packed log, and the time from which none of it counts.
function SlidingWindow.admit(window, count, reserved_ms)
  local log, at_ms, slot_ms = window.log, reserved_ms or window.now_ms, window.per_ms / slots
  local last = #log - 1 -- where the time of the newest entry is; its count follows
  if last > 0 and math.floor(log[last] / slot_ms) >= math.floor(at_ms / slot_ms) then
    log[last], log[last + 1] = math.max(log[last], at_ms), log[last + 1] + count
  else
    log[#log + 1], log[#log + 2] = at_ms, count
  end
  local packed = reserved_ms and cmsgpack.pack(log, reserved_ms) or cmsgpack.pack(log)
  return packed, log[#log - 1] + window.per_ms + 1
end

-- Adds an admission to a log that has a key of its own, and drops the entries that no longer count at a reserved time.
-- Returns the sum of the window that ends with the admission.
function SlidingWindow.store_admission(key, window, count, reserved_ms)
  if reserved_ms then
    window.log, window.sum = entries_since(window.log, reserved_ms - window.per_ms)
  end
  local packed, ends_at = SlidingWindow.admit(window, count, reserved_ms)
  -- Redis may count the TTL from the start of the script, which is before `now_ms`. So the log is kept a second longer.
  redis.call("SET", key, packed, "PX", string.format("%.0f", ends_at - window.now_ms + 1000))
  return window.sum + count
end

-- Adds a count whether or not it fits, at the later of now and the last reservation.
function SlidingWindow.store_charge(key, window, count)
  local is_reserved = window.reserved_until and window.reserved_until > window.now_ms
  SlidingWindow.store_admission(key, window, count, is_reserved and window.reserved_until or nil)
end

-- Takes up to `count` out of the entry of an admission, if the log still has it, and returns how much it took. Any other entry
-- leaves the window at another time, so a refund out of it would let a window exceed the limit.
function SlidingWindow.store_refund(key, window, admitted_ms, count)
  local log, slot_ms = window.log, window.per_ms / slots
  for at = 1, #log, 2 do
    local entry_ms, entry_count = log[at], log[at + 1]
    if entry_ms >= admitted_ms and math.floor(entry_ms / slot_ms) == math.floor(admitted_ms / slot_ms) then
      local refunded = math.min(count, entry_count)
      log[at + 1] = entry_count - refunded
      local packed = window.reserved_until and cmsgpack.pack(log, window.reserved_until) or cmsgpack.pack(log)
      redis.call("SET", key, packed, "KEEPTTL")
      return refunded
    end
  end
  return 0
end

return SlidingWindow
