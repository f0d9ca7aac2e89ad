-- Computes the increment of a cached integer, for cache.increment and atomic.apply. It writes nothing.
local Entry = require("cache.lib.entry")
local Limits = require("limits")

local AddToInteger = {}

-- Adds `by` to the value in `stored`, the content of the Redis key `entry`. A missing or stale value counts as 0. Returns nothing
-- if the value is not an integer, or the sum has more than 53 bits. Otherwise the results are:
-- 1. The text to store after the new version (see cache/lib/entry).
-- 2. Its TTL in ms, 0 = none. An existing value keeps the time that it has left, and a new one gets ttl_ms.
-- 3. The sum, as a string.
function AddToInteger.add(entry, stored, by, ttl_ms, now_ms)
  local value, fresh_until = Entry.fresh_value(stored, now_ms)
  local before = string.match(value or "0", "^%-?%d+$")
  local sum = before and before + by
  if not sum or math.max(math.abs(before), math.abs(sum)) > Limits.integer_max then
    return
  end
  local digits = string.format("%.0f", sum)
  if not value then
    return Entry.value_prefix .. digits, tonumber(ttl_ms), digits
  end
  local marks = fresh_until and string.format(Entry.fresh_marks_format, fresh_until) or ""
  local left_ms = redis.call("PTTL", entry)
  return marks .. Entry.value_prefix .. digits, left_ms < 0 and 0 or math.max(left_ms, 1), digits
end

return AddToInteger
