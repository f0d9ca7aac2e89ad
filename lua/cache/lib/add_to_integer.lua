-- Computes the increment of a cached integer, for cache.increment and atomic.apply. It writes nothing.
local Entry = require("cache.lib.entry")
local EntryMetadata = require("cache.lib.entry_metadata")
local Limits = require("limits")

local AddToInteger = {}

-- Below this, "%d" is right on every platform. It takes half the time of "%.0f".
local int32_limit = 2147483648

-- Adds `by` to the value in `stored`, the content of the Redis key `entry`. A missing or stale value counts as 0. Returns nothing
-- if the value is not an integer, or the sum has more than 53 bits. Otherwise the results are:
-- 1. The text to store after the new version (see cache/lib/entry).
-- 2. Its TTL for Entry.write. An existing value keeps the time that it has left, and a new one gets ttl_ms. With `tags`, it is a
--    number of ms, 0 = none.
-- 3. The sum, as a string.
-- The sum gets the line `tags` (see cache/lib/entry_metadata). If that is empty, it keeps the tags of the value. `now_ms` is
-- optional.
function AddToInteger.add(entry, stored, by, ttl_ms, tags, now_ms)
  local value, marks, old_metadata = stored and string.match(stored, Entry.plain_integer_pattern), "", ""
  if stored and not value then -- rare
    local text, fresh_until, metadata = Entry.fresh_value(stored, now_ms)
    if text and not string.find(text, "^%-?%d+$") then
      return
    end
    value, marks, old_metadata = text, fresh_until and string.format(Entry.fresh_marks_format, fresh_until) or "", metadata or ""
  end
  local before = value and value + 0 or 0
  local sum = before + by
  if before > Limits.integer_max or -before > Limits.integer_max or sum > Limits.integer_max or -sum > Limits.integer_max then
    return
  end
  local digits = string.format(sum < int32_limit and -sum < int32_limit and "%d" or "%.0f", sum)
  local after_version = marks .. Entry.value_prefix .. digits
  if tags ~= "" or old_metadata ~= "" then -- rare
    local maker, old_tags = EntryMetadata.parse(old_metadata)
    local no_notes = "" -- they describe the old value
    after_version = Entry.format(marks, EntryMetadata.format(maker, tags ~= "" and tags or old_tags, no_notes), digits)
  end
  if not value then
    return after_version, tonumber(ttl_ms), digits
  elseif tags == "" then
    return after_version, Entry.same_expiry, digits
  end
  -- A tag must last as long as its value.
  local left_ms = redis.call("PTTL", entry)
  return after_version, left_ms < 0 and 0 or math.max(left_ms, 1), digits
end

return AddToInteger
