-- Restores one hold (an owner's possession of a lock) after Redis has lost data, for fence.restore_hold. Either the nodes or
-- Redis may have the newer state, so the two are merged. The functions work with three versions of the hold:
--   known   what the nodes remember, from MergeHold.parse_known
--   stored  what Redis has for the same owner, from Hold.find, or nil. It may have another token
--   hold    the result of the merge, for ChangeHold.write
--
-- A re-entrant hold is merged by `entries` and `exits`, the numbers of its acquires and releases. Both only increase, so the
-- higher number is the newer one. A hold is "in doubt" if it may have ended: it blocks other requests, but cannot be renewed.
-- lock/lib/hold describes the other fields.
local RecordedReleases = require("fence.lib.recorded_releases")
local Clock = require("lib.clock")
local Limits = require("limits")
local ChangeHold = require("lock.lib.change_hold")
local Events = require("lock.lib.events")
local EvictionGuard = require("lock.lib.eviction_guard")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")

local MergeHold = {}

-- If Redis shows this much less of the maximum hold time than the nodes do, its clock has jumped forwards since the grant.
local jump_ms_min = 500

-- The default for an empty argument `details`: an exclusive hold without options.
local plain_details = "exclusive 0 0 0 0 0 0 "

-- Parses one item of fence.restore_hold, which explains the fields.
function MergeHold.parse_known(owner, grant, left_ms, details)
  local token, ttl_ms = string.match(grant, "^(%d+) (%d+)$")
  local mode, entries, exits, permits, limit, hold_left_ms, first_token, last_release =
    string.match(details == "" and plain_details or details, "^(%l*) (%d+) (%d+) (%d+) (%d+) (%d+) (%d+) (.*)$")
  return {
    owner = owner,
    token = token,
    ttl_ms = tonumber(ttl_ms),
    left_ms = tonumber(left_ms),
    mode = mode,
    entries = tonumber(entries),
    exits = tonumber(exits),
    permits = tonumber(permits),
    limit = tonumber(limit),
    hold_left_ms = tonumber(hold_left_ms),
    first_token = first_token ~= "0" and first_token or nil,
    last_release = last_release,
  }
end

-- Copies into `hold` each value of the stored hold that is more recent. The two have the same token.
local function update_from_stored(lock, hold, stored)
  if hold.mode ~= "shared" then -- a downgrade is never undone
    hold.mode = stored.mode
  end
  hold.limit = stored.limit
  hold.expires_in_ms = math.max(hold.expires_in_ms, Lease.left_ms(lock, stored))
  hold.ttl_ms = math.max(hold.ttl_ms, stored.ttl_ms)
  hold.first_token = stored.first_token or hold.first_token
  local stored_exits = stored.exits or 0
  if stored.details and stored.details.holds > 0 then
    hold.entries = math.max(hold.entries, stored.details.holds + stored_exits)
  end
  if stored_exits >= hold.exits then
    hold.exits = stored_exits
    hold.last_release = stored.last_release
  end
end

-- Corrects the maximum hold time in the stored `details` if the hold is no longer in doubt, or if the clock has jumped.
local function correct_hold_time(details, known, now_ms)
  local is_known_to_run = known.hold_left_ms ~= Hold.in_doubt_ms and known.left_ms > 0
  if details.max_hold_ms == Hold.in_doubt_ms and is_known_to_run then
    -- The hold was restored in doubt, but a node has since reported a renewal.
    details.granted_at = now_ms
    details.max_hold_ms = known.hold_left_ms
  elseif known.hold_left_ms - Lease.hold_left(details, now_ms) > jump_ms_min then
    details.granted_at = now_ms + known.hold_left_ms - details.max_hold_ms
  end
end

-- Builds the details of a hold for which Redis has none. Returns nothing if the hold needs no details.
local function new_details(known, has_same_token, now_ms)
  local max_hold_ms = known.hold_left_ms
  if has_same_token and max_hold_ms == Hold.in_doubt_ms then
    -- Redis still has this lease, so the hold is not in doubt.
    max_hold_ms = 0
  end
  if known.entries > 0 or known.permits > 0 or max_hold_ms > 0 then
    return { permits = known.permits, granted_at = now_ms, max_hold_ms = max_hold_ms, metadata = "" }
  end
end

-- Returns a hold with the latest values of `known` and `stored`, or nothing if they show that the hold has ended.
local function merged_hold(lock, known, stored, now_ms)
  local hold = {
    token = known.token,
    first_token = known.first_token,
    mode = known.mode,
    limit = known.limit,
    ttl_ms = known.ttl_ms,
    expires_in_ms = known.left_ms,
    now_ms = now_ms,
    entries = known.entries,
    exits = known.exits,
    last_release = known.last_release,
  }
  local has_same_token = stored and stored.token == known.token
  if has_same_token then -- rare
    update_from_stored(lock, hold, stored)
  end
  if hold.expires_in_ms <= 0 or hold.exits >= math.max(hold.entries, 1) then -- `entries` is 0 unless the hold is re-entrant
    return
  end
  -- An owner that has partly released a re-entrant hold relies on it. A first_token records that (see Hold.is_known_to_owner).
  if hold.exits > 0 and not hold.first_token then
    hold.first_token = known.token
  end
  -- Nodes do not keep the metadata, so the details in Redis are preferred, even those from before an upgrade.
  if stored and stored.details and Hold.has_token(known, stored.token) then -- rare
    hold.details = stored.details
    correct_hold_time(hold.details, known, now_ms)
  else
    hold.details = new_details(known, has_same_token, now_ms)
  end
  if hold.details then
    hold.details.holds = math.max(0, hold.entries - hold.exits)
  end
  return hold
end

-- Whether a current holder of the lock has this token or a higher one. Two tokens are equal only if a running Redis went back to
-- older data and issued one twice.
local function is_overtaken(lock, state, token, now_ms)
  if state.mode == "exclusive" then
    local _, held_token = Hold.parse(redis.call("GET", lock.hold))
    return held_token - token >= 0
  end
  local readers = redis.call("ZRANGEBYSCORE", lock.readers, "(" .. now_ms, "+inf", "LIMIT", 0, Limits.lock_holders_max)
  for _, reader in ipairs(readers) do
    local record = redis.call("HGET", lock.reader_holds, reader) or Hold.evicted_record
    if string.match(record, Hold.record_token_pattern) - token >= 0 then
      return true
    end
  end
end

-- Decides what to do if `hold` conflicts with the lock's other holders. `state` describes those, and comes from Hold.state_of.
-- The higher token wins, because it was granted later. But an exclusive hold that loses to a shared one may have been downgraded
-- and still be in use, so it stays as a shared hold.
local function decide_conflict(lock, state, hold, now_ms)
  local are_shared = state.mode == "shared" and hold.mode == "shared"
  local is_same_semaphore = state.mode == "semaphore" and hold.mode == "semaphore" and state.limit == hold.limit
  if not state.mode or are_shared or is_same_semaphore then
    return "no_conflict"
  end
  if is_overtaken(lock, state, hold.token, now_ms) then
    return (hold.mode == "exclusive" and state.mode == "shared") and "downgrade_hold" or "discard_hold"
  end
  return (state.mode == "exclusive" and hold.mode == "shared") and "downgrade_other" or "discard_others"
end

local function downgrade_exclusive_holder(lock, now_ms)
  local _, _, _, holder = Hold.parse(redis.call("GET", lock.hold))
  local other = Hold.find(lock, holder)
  other.expires_in_ms = math.max(Lease.left_ms(lock, other), 1)
  other.mode = "shared"
  other.now_ms = now_ms
  ChangeHold.write(lock, holder, other)
end

-- Whether `known` can be ignored: either Redis has a later hold of this owner, or this hold has ended and is not in Redis.
local function is_outdated(lock, known, stored, history)
  if stored then
    return stored.token - known.token > 0
  end
  if known.left_ms == 0 then
    return true
  end
  -- A recorded release does not prove the end of a re-entrant hold, because Redis may have had too low a count.
  return known.entries == 0 and RecordedReleases.has(history, lock.hold, known.owner, known.token)
end

-- Records the event for a stored hold that the merge has ended. If its release is already recorded, the event is "lost".
local function record_end(lock, owner, stored, history)
  if RecordedReleases.has(history, lock.hold, owner, stored.token) then
    Events.record(history.events, "lost", lock.hold, owner, stored.token, stored.mode)
  else
    local reason = RecordedReleases.restored_end_reason
    Events.record(history.events, "released", lock.hold, owner, stored.token, stored.mode, "reason", reason)
  end
end

-- Merges one hold into Redis. Returns the number of conflicting holders, which it may all have read, so that the script can limit
-- its work. `history` is the table that RecordedReleases.has takes.
function MergeHold.merge(lock, known, history)
  local owner = known.owner
  local now_ms = Clock.now_ms()
  local stored = Hold.find(lock, owner)
  if is_outdated(lock, known, stored, history) then
    return 0
  end
  local hold = merged_hold(lock, known, stored, now_ms)
  if stored then
    ChangeHold.remove(lock, owner, stored)
  end
  if not hold then
    if stored then -- rare
      record_end(lock, owner, stored, history)
    end
    return 0
  end

  local state = Hold.state_of(lock, now_ms)
  if state.evicted_until then
    -- Redis has evicted holds of this lock, possibly of other holders too. So the lock stays blocked until all have ended.
    EvictionGuard.write(lock, math.max(state.evicted_until, now_ms + hold.expires_in_ms), now_ms, true)
    return 0
  end
  local decision = decide_conflict(lock, state, hold, now_ms)
  if decision == "discard_hold" then
    return state.live
  elseif decision == "downgrade_hold" then
    hold.mode = "shared"
  elseif decision == "discard_others" then
    redis.call("UNLINK", lock.hold, lock.readers, lock.reader_holds)
  elseif decision == "downgrade_other" then -- rare
    downgrade_exclusive_holder(lock, now_ms)
  end
  ChangeHold.write(lock, owner, hold)
  if not stored or stored.token ~= known.token then
    local lease_ms = Lease.client_ms(hold.expires_in_ms)
    Events.record(history.events, "reattached", lock.hold, owner, known.token, hold.mode, "ttl_ms", lease_ms)
  end
  return decision == "no_conflict" and 0 or state.live
end

return MergeHold
