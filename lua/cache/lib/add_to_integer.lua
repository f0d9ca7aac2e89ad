-- Adds to integers in the cache.
local Entry = require("cache.lib.entry")
local Limits = require("limits")

local AddToInteger = {}

-- Adds a number to the value of a key; a missing value counts as 0. Returns what to store behind the new version, and its
-- lifetime: an existing value keeps the lifetime that it has left, a new one gets ttl_ms (0 = it does not expire). Returns
-- nothing if the value is not an integer, or the sum has more than 53 bits.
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
