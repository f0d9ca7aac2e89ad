--- cache.get_or_lease: read a value, or get the lease to fill the cache key if there is no fresh value.
-- Promises: while a fill lease runs, only a refresh gets one for that key. A write or removal of the key ends the lease. If
--   that write was skipped, only a refresh gets a lease for a second, because waiting for a value would be in vain.
-- KEYS: fence versions entry names
-- ARGV:
--   fill_ms=0: length of the fill lease, ms; 0 = the caller wants none
--   stale_ms: the caller accepts a value that expired at most this long ago, ms
--   nonce: random text of the caller, makes the token unique
--   early=0: 1 = grant the lease even if the value is still fresh
--   refresh=0: with early, 1 = grant the lease even if another caller has one, which ends unless it is a refresh
-- Replies:
--   OK counter:digits state:text left_ms entry:bytes token:text: state is `fresh` (left_ms: remaining lifetime of the value, -1
--     = it does not expire), `granted` (the caller has the lease with this token and should fill the key; left_ms: remaining
--     lifetime if the entry is still fresh, else 0), `filling` (another caller has the lease; left_ms: its remaining time) or
--     `none`. entry: "" if there is no value that the caller accepts
--   FENCE_MISSING: the version counter was lost
-- Complexity: O(1); a lease on a key that has a value writes that value again
-- Retry: safe: if the reply is lost, the lease expires by itself
local Entry = require("cache.lib.entry")
local FillLease = require("cache.lib.fill_lease")
local KeyIndex = require("cache.lib.key_index")
local Clock = require("lib.clock")
local Fence = require("lib.fence")

local found = redis.call("MGET", KEYS.fence, KEYS.versions, KEYS.entry)
local installed, counter, stored = found[1], found[2], found[3]
local refusal = Fence.refusal(installed, ARGV.fence) or not counter and { FENCE_MISSING }
if refusal then
  return refusal
end
local now_ms = Clock.now_ms()
local key_left_ms = stored and redis.call("PTTL", KEYS.entry) -- negative if it does not expire
local entry = stored and Entry.parse(stored) or {}

-- A record that there is no value is served like a value.
local has_content = entry.value or entry.absent_version
local is_fresh = has_content and (not entry.fresh_until or entry.fresh_until > now_ms)
local fresh_ms = entry.fresh_until and entry.fresh_until - now_ms or key_left_ms
-- After a skipped write, leases are blocked although nobody has one.
local is_blocked = entry.lease_until and entry.lease_until > now_ms and ARGV.refresh ~= "1"
local is_leased = is_blocked and entry.token
local no_entry, no_token = "", "" -- a reply cannot have nil
if is_fresh and (ARGV.early ~= "1" or is_leased) then
  return { OK, counter, "fresh", fresh_ms, stored, no_token }
end

local is_accepted = is_fresh or has_content and entry.fresh_until + ARGV.stale_ms > now_ms
local shown = is_accepted and stored or no_entry
if is_leased then
  return { OK, counter, "filling", entry.lease_until - now_ms, shown, no_token }
end
local fill_ms = tonumber(ARGV.fill_ms)
if fill_ms == 0 or is_blocked then
  return { OK, counter, "none", 0, shown, no_token }
end

-- The key must last as long as the lease, but that must not keep its value fresh for longer.
local expires_during_lease = stored and key_left_ms >= 0 and key_left_ms < fill_ms
if expires_during_lease and not entry.fresh_until then
  entry.fresh_until = now_ms + key_left_ms
end
local series = FillLease.parse_series(entry.token)
local token = FillLease.new_token(series, now_ms, counter, ARGV.nonce, ARGV.refresh == "1")
local leased = Entry.format_with_lease(entry, token, now_ms + fill_ms)
if has_content then
  redis.call("SET", KEYS.entry, leased, "KEEPTTL")
  if expires_during_lease then
    redis.call("PEXPIRE", KEYS.entry, fill_ms)
  end
else
  KeyIndex.keep_name(counter, KEYS.names, KEYS.entry)
  local kept_ms = series and math.max(fill_ms, key_left_ms) or fill_ms -- an earlier refresh may have a longer lease
  redis.call("SET", KEYS.entry, leased, "PX", string.format("%.0f", kept_ms))
end
return { OK, counter, "granted", is_fresh and fresh_ms or 0, shown, token }
