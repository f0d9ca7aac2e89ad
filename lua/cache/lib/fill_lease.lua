-- Fill leases, and the form of their tokens: `granted_ms-version-nonce[-s<since_ms>][-r]`.
-- granted_ms: Redis time of the grant
-- version: the partition's last version before the grant
-- nonce: random hexadecimal digits
-- -r: the lease is that of a refresh
--
-- An entry holds only the token of its latest lease, and a write or removal of the key erases it. But overlapping refreshes must
-- not cancel each other, or none would store its value while new ones keep beginning. So a refresh starts a series: each lease
-- that follows it takes over its nonce, and gets a higher granted_ms. The latest lease of a series may store its value, and so
-- may each refresh that was granted at since_ms or later. When one does, since_ms in the entry moves past it, so an older value
-- never replaces a newer one. The series ends when its latest lease stores a value, or with any other write or removal.
--
-- A token has at most 64 characters, which is the limit of the API. Scripts of 0.14.0 and earlier compare whole tokens, so after a
-- rollback they accept no more than the latest lease.
local Entry = require("cache.lib.entry")

local FillLease = {}

FillLease.time_pattern, FillLease.version_pattern = "^%d+", "^%d+%-(%d+)%-"
local refresh_suffix = "-r"
local since_format, since_pattern = "-s%.0f", "%-s(%d+)"

-- The parts of a token that belongs to a series. Returns nil for any other token, and if there is none.
function FillLease.parse_series(token)
  local granted_ms, nonce, suffixes = string.match(token or "", "^(%d+)%-%d+%-(%w*)(%-[sr].*)")
  return nonce and {
    granted_ms = tonumber(granted_ms),
    nonce = nonce,
    since_ms = tonumber(string.match(suffixes, since_pattern) or granted_ms),
    is_refresh = string.sub(suffixes, -2) == refresh_suffix,
  }
end

-- The token of a new lease. `latest` is the result of parse_series for the entry's token.
function FillLease.new_token(latest, now_ms, version, nonce, is_refresh)
  local granted_ms = latest and math.max(now_ms, latest.granted_ms + 1) or now_ms
  local series = latest and latest.nonce .. string.format(since_format, latest.since_ms) or nonce
  return string.format("%.0f-%s-%s%s", granted_ms, version, series, is_refresh and refresh_suffix or "")
end

-- The states of a lease that may store its value. An overtaken lease is that of a refresh which later leases have followed.
FillLease.latest, FillLease.overtaken = "latest", "overtaken"

-- The state of the lease with this token, if the entry has latest_token. Returns nothing if the lease may not store its value.
function FillLease.state(token, latest_token)
  if token == latest_token then
    return FillLease.latest
  end
  local own, latest = FillLease.parse_series(token), FillLease.parse_series(latest_token)
  if own and latest and own.nonce == latest.nonce then
    if own.granted_ms == latest.granted_ms then
      return FillLease.latest
    elseif own.is_refresh and own.granted_ms >= latest.since_ms then
      return FillLease.overtaken
    end
  end
end

-- The token that the entry keeps when the overtaken lease with `token` stores its value.
function FillLease.after_store(token, latest_token)
  local since_ms = string.match(token, FillLease.time_pattern) + 1
  return (string.gsub(latest_token, since_pattern, string.format(since_format, since_ms)))
end

-- Ends a fill lease without a value. Near caches are notified, because readers wait for the end of the lease. Returns false if it
-- is not the key's latest lease. The token stays in the entry if earlier refreshes may still store their values.
function FillLease.release(entry, token, versions, channel)
  local stored = redis.call("GET", entry)
  local parsed = stored and Entry.parse(stored)
  if not parsed or FillLease.state(token, parsed.token) ~= FillLease.latest then
    return false
  end
  local latest = FillLease.parse_series(parsed.token)
  local kept_token = latest and latest.since_ms < latest.granted_ms and parsed.token
  if not (parsed.value or parsed.absent_version or kept_token) then
    Entry.remove(entry, versions, channel)
    return true
  end
  redis.call("SET", entry, Entry.format_with_lease(parsed, kept_token), "KEEPTTL")
  local _, numeral = Entry.next_version(versions)
  redis.pcall("PUBLISH", channel, numeral .. Entry.notice_separator .. entry)
  return true
end

return FillLease
