-- Creates, changes and removes holds. lock/lib/hold describes their format, and the table `own` that represents one hold.
--
-- `lock` is a table with the lock's Redis keys: hold, readers, reader_holds and ended_holds. If lock.is_guarded is set, a new
-- hold is guarded against eviction (see lock/lib/eviction_guard).
local Clock = require("lib.clock")
local EvictionGuard = require("lock.lib.eviction_guard")
local Hold = require("lock.lib.hold")

local ChangeHold = {}

-- The most expired holds that a call removes: as routine cleanup, and when it needs their permits.
local cleared_holds_max, reclaimed_holds_max = 100, 1000

-- Updates the eviction guard after the lock's holds have changed.
local function keep_guard(lock)
  local now_ms = Clock.now_ms()
  EvictionGuard.write(lock, Hold.last_hold_ends_at(lock, now_ms), now_ms)
end

-- Removes up to `most` expired holds of a shared lock or a semaphore, and returns the number of permits that they had. No permit
-- is freed twice, because the hold's record is removed too.
local function clear_ended(lock, now_ms, most)
  local ended = redis.call("ZRANGEBYSCORE", lock.readers, "-inf", now_ms, "LIMIT", 0, most)
  local permits = 0
  for _, gone in ipairs(ended) do
    local record = redis.call("HGET", lock.reader_holds, gone) or ""
    permits = permits + (string.match(record, Hold.record_permits_pattern) or 0)
    redis.call("ZREM", lock.readers, gone)
    redis.call("HDEL", lock.reader_holds, gone, Hold.first_token_of .. gone, Hold.exits_of .. gone)
  end
  return permits
end

-- Returns whether a semaphore has `permits` free permits. If it has too few, it first removes expired holds, and updates `state`,
-- which comes from Hold.state_of. Always returns true for a lock that is not held as a semaphore.
function ChangeHold.reclaim_permits(lock, state, permits, now_ms)
  if state.mode ~= "semaphore" or state.limit - state.taken >= permits then
    return true
  end
  local freed = clear_ended(lock, now_ms, reclaimed_holds_max)
  if freed > 0 then
    state.taken = state.taken - freed
    redis.call("SET", lock.hold, Hold.semaphore_prefix .. state.taken .. " " .. state.limit .. Hold.without_details, "KEEPTTL")
  end
  return state.limit - state.taken >= permits
end

local function write_fields(lock, owner, own)
  if (own.exits or 0) > 0 then
    redis.call("HSET", lock.reader_holds, Hold.exits_of .. owner, own.exits .. " " .. own.last_release)
  end
  if own.first_token then
    redis.call("HSET", lock.reader_holds, Hold.first_token_of .. owner, own.first_token)
  end
end

local function write_exclusive(lock, owner, own)
  if not own.was_exclusive then
    redis.call("UNLINK", lock.readers, lock.reader_holds)
  end
  local head = Hold.exclusive_prefix .. own.token .. " " .. own.ttl_ms
  -- A guarded hold always gets a record in reader_holds. That keeps it out of the fast paths, which do not update the guard.
  local is_guarded = lock.is_guarded or EvictionGuard.score_of(lock)
  local has_details = own.details or own.first_token or own.has_record or is_guarded
  redis.call(
    "SET", lock.hold, head .. (has_details and Hold.with_details or Hold.without_details) .. owner, "PX", own.expires_in_ms
  )
  if has_details then
    redis.call("HSET", lock.reader_holds, owner, Hold.format_record(own.token, own.ttl_ms, own.details))
    write_fields(lock, owner, own)
    redis.call("PEXPIRE", lock.reader_holds, own.expires_in_ms)
  end
  if is_guarded then
    keep_guard(lock)
  end
end

-- Makes all Redis keys of a shared lock or a semaphore expire with the lease that ends last.
local function end_with_last_reader(lock)
  local last = redis.call("ZRANGE", lock.readers, -1, -1, "WITHSCORES")[2]
  redis.call("PEXPIREAT", lock.hold, last)
  redis.call("PEXPIREAT", lock.readers, last)
  redis.call("PEXPIREAT", lock.reader_holds, last)
end

-- Updates the number of taken permits in a semaphore's Redis key `hold`, whose current value is `before`. The permits of `own`
-- replace any that its owner already had.
local function write_permit_count(lock, owner, own, before)
  local mode, taken, limit
  if before then
    mode, taken, limit = Hold.parse(before)
  end
  local is_same_semaphore = mode == "semaphore" and tonumber(limit) == own.limit
  local live = is_same_semaphore and redis.call("ZCOUNT", lock.readers, "(" .. own.now_ms, "+inf") or 0
  if live == 0 then
    redis.call("UNLINK", lock.readers, lock.reader_holds)
    taken = 0
  elseif live < tonumber(taken) then -- otherwise every taken permit belongs to a live hold
    taken = taken - clear_ended(lock, own.now_ms, cleared_holds_max)
  end
  local record = redis.call("HGET", lock.reader_holds, owner) or ""
  local permits_before = string.match(record, Hold.record_permits_pattern) or 0
  taken = taken - permits_before + own.details.permits
  redis.call("SET", lock.hold, Hold.semaphore_prefix .. taken .. " " .. own.limit .. Hold.without_details)
end

-- Stores a new or changed hold. `own` has the fields that Hold.find returns, and also now_ms, expires_in_ms (how long Redis keeps
-- the hold) and, for a semaphore, limit. The caller must have checked that the lock has room. So any stored holds with another
-- mode or limit have expired, and are removed.
function ChangeHold.write(lock, owner, own)
  if own.mode == "exclusive" then
    return write_exclusive(lock, owner, own)
  end
  local before = redis.call("GET", lock.hold)
  if own.mode == "semaphore" then -- rare
    write_permit_count(lock, owner, own, before)
  elseif before and Hold.parse(before) == own.mode then
    clear_ended(lock, own.now_ms, cleared_holds_max)
  else
    redis.call("UNLINK", lock.readers, lock.reader_holds)
    redis.call("SET", lock.hold, Hold.shared_value)
  end
  local had_record = redis.call("HSET", lock.reader_holds, owner, Hold.format_record(own.token, own.ttl_ms, own.details)) == 0
  local is_new_hold = not own.ends_at
  if had_record and is_new_hold then
    -- Remove the fields that an earlier, expired hold of this owner has left behind.
    redis.call("HDEL", lock.reader_holds, Hold.first_token_of .. owner, Hold.exits_of .. owner)
  end
  write_fields(lock, owner, own)
  redis.call("ZADD", lock.readers, own.now_ms + own.expires_in_ms, owner)
  end_with_last_reader(lock)
  if lock.is_guarded or EvictionGuard.score_of(lock) then
    keep_guard(lock)
  end
end

-- Ends a hold that Hold.find returned.
function ChangeHold.remove(lock, owner, own)
  if own.mode == "exclusive" then
    redis.call("DEL", lock.hold)
    if not own.has_record then
      return
    end
    redis.call("UNLINK", lock.reader_holds)
  else
    redis.call("ZREM", lock.readers, owner)
    redis.call("HDEL", lock.reader_holds, owner, Hold.first_token_of .. owner, Hold.exits_of .. owner)
    if redis.call("ZCOUNT", lock.readers, "(" .. own.now_ms, "+inf") == 0 then
      redis.call("UNLINK", lock.hold, lock.readers, lock.reader_holds)
    elseif own.mode == "semaphore" then
      local taken = own.taken - own.details.permits
      redis.call("SET", lock.hold, Hold.semaphore_prefix .. taken .. " " .. own.limit .. Hold.without_details, "KEEPTTL")
    end
  end
  if EvictionGuard.score_of(lock) then
    keep_guard(lock)
  end
end

-- Decrements the count of a re-entrant hold, and returns the new count. If the count is not above 1, it changes nothing and
-- returns nothing, and the caller must remove the hold. `fingerprint` identifies the owner's release request. It is nil when a
-- node withdraws an acquire whose response the owner never received.
function ChangeHold.release_once(lock, owner, own, fingerprint)
  local holds = own.details and own.details.holds or 0
  if holds > 1 then
    own.details.holds = holds - 1
    own.exits = (own.exits or 0) + 1
    own.last_release = fingerprint or own.last_release or ""
    if fingerprint and not own.first_token then
      own.first_token = own.token -- see Hold.is_known_to_owner
    end
    redis.call("HSET", lock.reader_holds, owner, Hold.format_record(own.token, own.ttl_ms, own.details))
    write_fields(lock, owner, own)
    return holds - 1
  end
end

return ChangeHold
