-- The stored form of a cache value: `version value`. If there is more to record, marks come between the two:
--   version~fresh_until.delta_ms.token.lease_until.absent[.e] value
-- fresh_until: Redis time in ms at which the value becomes stale, 0 = it stays fresh until it expires
-- delta_ms: how long it took to compute the value
-- token, lease_until: the fill lease of the caller that computes the next value, and when the lease ends. A
-- lease_until without a token says that the value was not stored for lack of room (see Entry.skip). A token without a
-- lease_until says that its lease has ended, but earlier refreshes may still store their values (see cache/lib/fill_lease)
-- absent: version at which it was recorded that there is no value, else 0. `version` is then 0, as it is when the entry holds
-- only a fill lease. So code that reads only the version sees a key that does not exist.
-- .e: the mark `evictable` (see cache/lib/evictable)
--
-- A mark that is not set is stored as 0 or as an empty text. Functions return nil for it.
local Clock = require("lib.clock")

local Entry = {}

-- The parts of an entry. Frequent scripts build and match it with these constants, which cost less than a function.
Entry.marks_prefix, Entry.value_prefix = "~", " "
Entry.evictable_mark = ".e"
-- Marks that record nothing. They precede the mark `evictable` of a value that has no other.
Entry.empty_marks = "~0.0..0.0"
-- Formats fresh_until as the only mark.
Entry.fresh_marks_format = "~%.0f.0..0.0"
-- Formats version, fresh_until and delta_ms of a value.
Entry.value_head_format = "%s~%.0f.%.0f..0.0"
-- Formats fresh_until, delta_ms and the version of a record that there is no value.
Entry.absent_head_format = "0~%.0f.%.0f..0.%s"
-- Matches such a record without a fresh_until. The record that frees the waiters of a refused fill has one.
Entry.plain_absence_pattern = "^0~0%.%d+%.[^.]*%.%d+%.[1-9]"

-- What PTTL returns for a key that does not exist.
local ttl_of_missing_key = -2

-- Captures fresh_until, if it is set.
local fresh_until_pattern = "^%d+~([1-9]%d*)"

-- An entry as a table with `version`, `value` and its marks; `absent` is named absent_version. It copies the value and creates a
-- table, so a script that needs only one mark uses a function below.
function Entry.parse(stored)
  local version, prefix, rest_at = string.match(stored, "^(%d+)(.)()")
  if prefix == Entry.value_prefix then
    return { version = version, value = rest_at <= #stored and string.sub(stored, rest_at) or nil }
  end
  local fresh_until, delta_ms, token, lease_until, absent, evictable_mark, value_at =
    string.match(stored, "^(%d+)%.(%d+)%.([^.]*)%.(%d+)%.(%d+)(%.?e?) ()", rest_at)
  return {
    version = version,
    value = value_at <= #stored and string.sub(stored, value_at) or nil,
    fresh_until = fresh_until ~= "0" and fresh_until + 0 or nil,
    delta_ms = delta_ms ~= "0" and delta_ms or nil,
    token = token ~= "" and token or nil,
    lease_until = lease_until ~= "0" and lease_until + 0 or nil,
    absent_version = absent ~= "0" and absent or nil,
    is_evictable = evictable_mark ~= "",
  }
end

-- The stored form of such a table, with this fill lease in place of its own. Without the last two values it has no lease.
function Entry.format_with_lease(parsed, token, lease_until)
  return (parsed.value and parsed.version or "0")
    .. Entry.marks_prefix .. (parsed.fresh_until and string.format("%.0f", parsed.fresh_until) or "0")
    .. "." .. (parsed.delta_ms or "0")
    .. "." .. (token or "")
    .. "." .. (lease_until and string.format("%.0f", lease_until) or "0")
    .. "." .. (parsed.absent_version or "0")
    .. (parsed.is_evictable and Entry.evictable_mark or "")
    .. Entry.value_prefix .. (parsed.value or "")
end

-- Adds a fill lease to a head of value_head_format or absent_head_format. Without lease_until, it adds only the token.
function Entry.head_with_lease(head, token, lease_until)
  return (string.gsub(head, "%.%.0", string.format(".%s.%.0f", token, lease_until or 0)))
end

-- The token of the entry's latest fill lease, which may have expired.
function Entry.fill_token(head)
  return string.match(head, "^%d+~%d+%.%d+%.([^.]+)")
end

-- The time from which no fill lease protects an entry from eviction. Returns nil if it lacks the mark `evictable`.
function Entry.evictable_from(head)
  return tonumber(string.match(head, "^%d+~%d+%.%d+%.[^.]*%.(%d+)%.%d+%.e "))
end

-- The version of an entry that has a value, and its fresh_until. The version is nil for any other entry.
function Entry.parse_head(head)
  local version, mark = string.match(head, "^([1-9]%d*)([ ~])")
  return version, mark == Entry.marks_prefix and tonumber(string.match(head, fresh_until_pattern)) or nil
end

-- An entry with marks that becomes stale at another time.
function Entry.with_fresh_until(stored, fresh_until)
  return (string.gsub(stored, "~%d+", string.format("~%.0f", fresh_until), 1))
end

-- The version of a value, or the one at which it was recorded that there is none; else "0".
function Entry.version(stored)
  local version, mark = string.match(stored, "^(%d+)([ ~])")
  if mark == Entry.marks_prefix and version == "0" then
    return string.match(stored, "^0~%d+%.%d+%.[^.]*%.%d+%.(%d+)")
  end
  return version or "0"
end

-- The value of an entry, and its fresh_until. Returns nothing if there is no entry, or it has no fresh value.
function Entry.fresh_value(stored, now_ms)
  if not stored then
    return
  end
  -- A pattern that captured the value would take milliseconds for a large one.
  local digits, value_at = string.match(stored, "^%d+~?(%d*)%S* ()")
  local fresh_until = digits ~= "" and digits ~= "0" and tonumber(digits) or nil
  if value_at <= #stored and (not fresh_until or fresh_until > now_ms) then
    return string.sub(stored, value_at), fresh_until
  end
end

-- The version of a value that is fresh for as long as it exists, as most are. Returns nothing for any other entry.
function Entry.version_if_never_stale(stored)
  return string.match(stored, "^(%d+) ") or string.match(stored, "^([1-9]%d*)~0%.")
end

-- The remaining lifetime in ms (-1 = it does not expire) of an entry, given whole or by its head. Returns nothing if it is not
-- fresh, or holds only a lease.
function Entry.fresh_left_ms(stored, entry)
  local fresh_until, absent, value_at = string.match(stored, "^%d+~(%d+)%.%d+%.[^.]*%.%d+%.(%d+)%.?e? ()")
  if absent == "0" and value_at > #stored then
    return
  end
  if not fresh_until or fresh_until == "0" then
    return redis.call("PTTL", entry)
  end
  local left_ms = fresh_until - Clock.now_ms()
  return left_ms > 0 and left_ms or nil
end

-- Where the version and the marks end at the latest, and the version with the byte after it.
local head_last_byte, version_last_byte = 159, 17

-- Reads the version and the marks without the rest of the value.
function Entry.read_head(entry)
  return redis.call("GETRANGE", entry, 0, head_last_byte)
end

-- Checks a write against if_version (0 = the key must not exist, empty = any version). Returns the current version if it does
-- not match, else nothing. A value that is kept after its lifetime does not exist.
function Entry.version_against(entry, if_version)
  if if_version == "" then
    return
  end
  local version, mark = string.match(redis.call("GETRANGE", entry, 0, version_last_byte), "^(%d+)(.)")
  if mark == Entry.marks_prefix then
    local fresh_until = tonumber(string.match(Entry.read_head(entry), fresh_until_pattern))
    if fresh_until and fresh_until <= Clock.now_ms() then
      version = "0"
    end
  end
  version = version or "0"
  return version ~= if_version and version or nil
end

-- The next version of the partition, as a number and as digits (`numeral`). Redis returns the digits more cheaply than Lua could
-- format the number.
function Entry.next_version(versions)
  return redis.call("INCR", versions), redis.call("GET", versions)
end

-- The message for near caches is the new version, this separator, and the key.
Entry.notice_separator = " "

-- Stores an entry for kept_ms (0 = it does not expire) and notifies all near caches. `numeral` is its version.
function Entry.write(entry, numeral, stored, kept_ms, channel)
  if kept_ms == 0 or kept_ms == "0" then
    redis.call("SET", entry, stored)
  elseif type(kept_ms) == "string" then
    redis.call("SET", entry, stored, "PX", kept_ms)
  else
    redis.call("SET", entry, stored, "PX", string.format("%.0f", kept_ms))
  end
  redis.pcall("PUBLISH", channel, numeral .. Entry.notice_separator .. entry)
end

-- Removes an entry and notifies all near caches, even if there was none. Returns 1 if there was a value, else 0.
function Entry.remove(entry, versions, channel)
  -- Version 0: the entry holds only a fill lease, or records that there is no value.
  local first = redis.call("GETRANGE", entry, 0, 0)
  local was_there = redis.call("UNLINK", entry) == 1 and first ~= "0"
  local _, numeral = Entry.next_version(versions)
  redis.pcall("PUBLISH", channel, numeral .. Entry.notice_separator .. entry)
  return was_there and 1 or 0
end

local no_lease_ms = 1000

-- Removes an entry in place of an evictable write for which there is no room. If it had a fill lease, the key gets no other for a
-- second. Otherwise the readers that waited for the value would compute it one after the other.
function Entry.skip(entry, versions, channel)
  local token = Entry.fill_token(Entry.read_head(entry))
  Entry.remove(entry, versions, channel)
  if token then
    redis.call("SET", entry, string.format("0~0.0..%.0f.0 ", Clock.now_ms() + no_lease_ms), "PX", no_lease_ms)
  end
end

-- A tag has this member with the version at which its values were last removed. No key has an empty name.
Entry.tag_removed = ""

-- As kept_ms: the entry or tag does not expire.
Entry.no_expiry = 0

-- Adds the key's current version to a tag, for kept_ms (0 = it does not expire). The tag exists for as long as the
-- longest-lived of its keys.
function Entry.give_tag(tag, name, numeral, kept_ms)
  local left_ms = redis.call("PTTL", tag)
  redis.call("ZADD", tag, numeral, name)
  if kept_ms == 0 then
    redis.call("PERSIST", tag)
  elseif left_ms == ttl_of_missing_key or (left_ms >= 0 and left_ms < kept_ms) then
    redis.call("PEXPIRE", tag, string.format("%.0f", kept_ms))
  end
end

return Entry
