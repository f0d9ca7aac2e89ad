-- Restores one hold (an owner's possession of a lock) after Redis has lost data, for fence.restore_hold. In the usual case, Alice
-- was granted a lock that the new primary does not have, and her hold is written again as the nodes remember it.
--
-- Redis may also have the newer state, because the node that handled a later request may be unreachable. So the two states are
-- merged, and the functions work with three versions of the hold:
--   known   what the nodes remember, from MergeHold.parse_known
--   stored  what Redis has for the same owner, from Hold.find, or nil. It may have another token
--   hold    the result of the merge, for ChangeHold.write
-- fence.restore_hold describes the fields of `known`, and lock/lib/hold those of the other two.
local RecordedReleases = require("fence.lib.recorded_releases")
local Clock = require("lib.clock")
local Limits = require("limits")
local ChangeHold = require("lock.lib.change_hold")
local Events = require("lock.lib.events")
local EvictionGuard = require("lock.lib.eviction_guard")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")

local MergeHold = {}

-- Merges one hold into Redis. Returns the number of conflicting holders. Each may have cost a read, so the script limits their
-- sum. `history.events` is the Redis key of the partition's lock events (see fence/lib/recorded_releases).
function MergeHold.merge(lock, known, history)
  local owner = known.owner
  local now_ms = Clock.now_ms()
  local stored = Hold.find(lock, owner)
  if MergeHold.is_outdated(lock, known, stored, history) then
    return 0
  end

  -- The merged hold replaces the stored one. There is none if either version shows that the hold has ended.
  local hold = MergeHold.combine(lock, known, stored, now_ms)
  if stored then
    ChangeHold.remove(lock, owner, stored)
  end
  if not hold then
    if stored then -- rare
      MergeHold.record_end(lock, owner, stored, history)
    end
    return 0
  end

  local others = Hold.state_of(lock, now_ms)
  if others.evicted_until then
    -- Redis has evicted holds of this lock, possibly Bob's too. If Alice's hold were written, her release would free the lock
    -- while Bob still uses it. So the lock stays blocked until all have ended.
    EvictionGuard.write(lock, math.max(others.evicted_until, now_ms + hold.expires_in_ms), now_ms, true)
    return 0
  end
  local decision = MergeHold.decide_conflict(lock, others, hold, now_ms) -- usually "no_conflict", because the lock is free
  if decision == "discard_hold" then
    return others.live
  elseif decision == "downgrade_hold" then
    hold.mode = "shared"
  elseif decision == "discard_others" then
    redis.call("UNLINK", lock.hold, lock.readers, lock.reader_holds)
  elseif decision == "downgrade_other" then -- rare
    MergeHold.downgrade_exclusive_holder(lock, now_ms)
  end

  ChangeHold.write(lock, owner, hold)
  if not stored or stored.token ~= known.token then
    local lease_ms = Lease.client_ms(hold.expires_in_ms)
    Events.record(history.events, "reattached", lock.hold, owner, known.token, hold.mode, "ttl_ms", lease_ms)
  end
  return decision == "no_conflict" and 0 or others.live
end

-- Whether `known` can be ignored: either Redis has a later hold of this owner, or this hold has ended and is not in Redis.
function MergeHold.is_outdated(lock, known, stored, history)
  if stored then
    return stored.token - known.token > 0
  end
  if known.left_ms == 0 then
    return true
  end
  -- If the node that handled Alice's release is unreachable, the others still report her hold, and restoring it would block Bob
  -- for a whole lease. A recorded release prevents that, except for a re-entrant hold (entries > 0). Redis may have lost one of
  -- its acquires, and then recorded a release while Alice still held the lock.
  return known.entries == 0 and RecordedReleases.has(history, lock.hold, known.owner, known.token)
end

-- Records the event for a stored hold that the merge has ended: "released", or "lost" if a release is already recorded.
function MergeHold.record_end(lock, owner, stored, history)
  if RecordedReleases.has(history, lock.hold, owner, stored.token) then
    Events.record(history.events, "lost", lock.hold, owner, stored.token, stored.mode)
  else
    local reason = RecordedReleases.restored_end_reason
    Events.record(history.events, "released", lock.hold, owner, stored.token, stored.mode, "reason", reason)
  end
end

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
--
-- The count of a re-entrant hold does not show which version is newer: a count of 1 may be from before Alice's second acquire, or
-- from after her first release. With too low a count, she would lose the lock one release early. So the merge compares `entries`
-- and `exits`, the numbers of acquires and releases, which only increase.
local function update_from_stored(lock, hold, stored)
  if hold.mode ~= "shared" then -- under one token, a hold can become shared, but never exclusive again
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

-- If Redis shows this much less of the maximum hold time than the nodes do, its clock has jumped forwards since the grant.
local jump_ms_min = 500

-- Corrects the maximum hold time in the stored `details`, which limits for how long the hold may be renewed.
--
-- Alice's lease may have expired just before the loss of data, and Bob may have had the lock since. A renewal would tell her that
-- she has held it all the time. So such a hold is restored as "unconfirmed": it blocks other requests, but cannot be renewed. The
-- maximum hold time Hold.unconfirmed_ms marks that.
local function correct_hold_time(details, known, now_ms)
  local is_confirmed = known.hold_left_ms ~= Hold.unconfirmed_ms and known.left_ms > 0
  if details.max_hold_ms == Hold.unconfirmed_ms and is_confirmed then
    -- An earlier call restored the hold as unconfirmed, but a node has since reported a renewal.
    details.granted_at = now_ms
    details.max_hold_ms = known.hold_left_ms
  elseif known.hold_left_ms - Lease.hold_left(details, now_ms) > jump_ms_min then
    -- `granted_at` is from the old primary's clock. If the new primary's is a minute ahead, Alice would lose a minute of her hold
    -- time. So the time of the grant is computed again from the time that the nodes say is left.
    details.granted_at = now_ms + known.hold_left_ms - details.max_hold_ms
  end
end

-- Builds the details of a hold for which Redis has none. Returns nothing if the hold needs no details.
local function new_details(known, has_same_token, now_ms)
  local max_hold_ms = known.hold_left_ms
  if has_same_token and max_hold_ms == Hold.unconfirmed_ms then
    -- Redis still has this lease, which confirms the hold.
    max_hold_ms = 0
  end
  if known.entries > 0 or known.permits > 0 or max_hold_ms > 0 then
    return { permits = known.permits, granted_at = now_ms, max_hold_ms = max_hold_ms, metadata = "" }
  end
end

-- Returns a hold with the latest values of `known` and `stored`, or nothing if they show that the hold has ended.
function MergeHold.combine(lock, known, stored, now_ms)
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
  -- A hold ends with its lease, or when it was released as often as acquired. `entries` is 0 unless the hold is re-entrant.
  if hold.expires_in_ms <= 0 or hold.exits >= math.max(hold.entries, 1) then
    return
  end
  -- An owner that has partly released a re-entrant hold relies on it. first_token is normally the token before an upgrade, but
  -- any value also shows that the owner knows of the hold (see Hold.is_known_to_owner).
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
local function has_later_holder(lock, others, token, now_ms)
  if others.mode == "exclusive" then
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

-- Decides what to do if `hold` conflicts with the lock's other holders. `others` describes those, and comes from Hold.state_of.
--
-- The higher token wins, because it was granted later. A replica that missed Alice's release and Bob's grant still has Alice as
-- the holder. If her hold stayed, it would expire or be released while Bob is working, and a third owner would get the lock.
--
-- But an exclusive hold that loses to a shared one stays as a shared hold. Alice may have downgraded her lock, which let Bob in,
-- and the downgrade may be lost. If her hold were discarded, Bob's release would admit a writer while she is still reading.
function MergeHold.decide_conflict(lock, others, hold, now_ms)
  local are_shared = others.mode == "shared" and hold.mode == "shared"
  local is_same_semaphore = others.mode == "semaphore" and hold.mode == "semaphore" and others.limit == hold.limit
  if not others.mode or are_shared or is_same_semaphore then
    return "no_conflict"
  end
  if has_later_holder(lock, others, hold.token, now_ms) then
    return (hold.mode == "exclusive" and others.mode == "shared") and "downgrade_hold" or "discard_hold"
  end
  return (others.mode == "exclusive" and hold.mode == "shared") and "downgrade_other" or "discard_others"
end

-- Turns the exclusive hold that Redis has into a shared one, with the rest of its lease.
function MergeHold.downgrade_exclusive_holder(lock, now_ms)
  local _, _, _, holder = Hold.parse(redis.call("GET", lock.hold))
  local other = Hold.find(lock, holder)
  other.expires_in_ms = math.max(Lease.left_ms(lock, other), 1)
  other.mode = "shared"
  other.now_ms = now_ms
  ChangeHold.write(lock, holder, other)
end

return MergeHold
