-- Computes the increment of a cached integer, for cache.increment and atomic.apply. It writes nothing.
local Entry = require("cache.lib.entry")
local EntryMetadata = require("cache.lib.entry_metadata")
local Limits = require("limits")

local AddToInteger = {}

-- Adds `by` to the value in `stored`, the content of the Redis key `entry`. A missing or stale value counts as 0. Returns nothing
-- if the value is not an integer, or the sum has more than 53 bits. Otherwise the results are:
-- 1. The text to store after the new version (see cache/lib/entry).
-- 2. Its TTL in ms, 0 = none. An existing value keeps the time that it has left, and a new one gets ttl_ms.
-- 3. The sum, as a string.
-- The sum gets the line `tags` (see cache/lib/entry_metadata). If that is empty, it keeps the tags of the value.
function AddToInteger.add(entry, stored, by, ttl_ms, tags, now_ms)
  local value, fresh_until, old_metadata = Entry.fresh_value(stored, now_ms)
  local before = string.match(value or "0", "^%-?%d+$")
  local sum = before and before + by
  if not sum or math.max(math.abs(before), math.abs(sum)) > Limits.integer_max then
    return
  end
  local digits = string.format("%.0f", sum)
  local marks = fresh_until and string.format(Entry.fresh_marks_format, fresh_until) or ""
  local after_version = marks .. Entry.value_prefix .. digits
  if tags ~= "" or (value and old_metadata ~= "") then -- rare
    local maker, old_tags = EntryMetadata.parse(old_metadata or "")
    local no_notes = "" -- they describe the old value
    after_version = Entry.format(marks, EntryMetadata.format(maker, tags ~= "" and tags or old_tags, no_notes), digits)
  end
  if not value then
    return after_version, tonumber(ttl_ms), digits
  end
  local left_ms = redis.call("PTTL", entry)
  return after_version, left_ms < 0 and 0 or math.max(left_ms, 1), digits
end

return AddToInteger
