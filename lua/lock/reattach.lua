--- lock.reattach: restore a hold of an older generation whose lease still runs, and which Redis may have lost.
-- Promises: holds are restored only during the quarantine, when nothing new is granted. If two holds exclude each other, the
--   one with the higher token stays, because it was granted after the other had ended. If both have the same token, because
--   Redis went back in time and gave it out twice, the one in Redis stays. If shared holds with the same or a later token stand
--   beside an exclusive one, that hold was downgraded, and all stay. A semaphore never exceeds its limit. A hold
--   that was restored in this generation is never removed to make room. A re-entrant count is never lowered.
-- KEYS: fence hold readers reader_holds tokens lock_events ended_holds outcome?
-- ARGV:
--   owner: holder of the lock
--   token: token of the hold
--   mode: exclusive, shared or semaphore
--   ttl_ms: length of the lease from now, ms
--   more?: details of a hold that is not plain: holds, permits, limit and hold_left_ms as in the reply of lock.renew, separated
--     by spaces; empty = a plain hold
--   ended?: token and owner of a hold whose lease no node knows, separated by a space. It is removed if a semaphore has too few
--     free permits; empty = none
--   entries=0: 1 = the request takes a re-entrant hold once more, and `more` counts that already
--   caller?: caller that gets this entry and may give it back, hexadecimal; empty without an entry or a request id
-- Replies:
--   LOCK_LOST: the hold cannot be restored: the quarantine is over, a later hold or one with the same token excludes it, it has
--     ended since it was restored, an operator ended it, there are 10000 holders, or there are too few free permits
-- Complexity: O(log h) with h holders; compares at most 100 of them, and removes at most 100 ended leases, 1000 of a semaphore
--- @use lib/clock, lib/counter_loss, lib/idempotency, lib/tokens, limits, lock/lib/events, lock/lib/grant, lock/lib/hold
--- @use lock/lib/lease, lock/lib/reply_recipients
local installed = redis.call("GET", KEYS.fence)
local refusal, first_outcome = begin_request(installed, ARGV.fence, KEYS.outcome, ARGV.fingerprint)
if refusal then
  return refusal
end
local lock, owner, token, mode = KEYS.wait_queue, ARGV.owner, ARGV.token, ARGV.mode
local ttl_ms, number = tonumber(ARGV.ttl_ms), tonumber(token)
local own = find_hold(lock, owner)
if first_outcome then
  -- A hold that ended after it was restored is not restored again: it was released, or a later hold has taken its place.
  if not own or own.token ~= token then
    return { LOCK_LOST }
  end
  own.expires_in_ms = lease_left(lock, own)
  if ARGV.entries == "1" then
    record_caller(KEYS.outcome, ARGV.caller)
  end
  return reply_of_holds({ own }, redis_now_ms())
end
local quarantine_left_ms = quarantine_left(redis.call("GET", lock.tokens)) or 0
if quarantine_left_ms == 0 or number >= first_count(ARGV.fence) then
  return { LOCK_LOST }
end
if redis.call("HEXISTS", KEYS.ended_holds, token) == 1 then
  return { LOCK_LOST }
end

-- The field in ended_holds that marks a hold of a semaphore as restored in this generation. The node that restores a hold knows
-- the new lease only when it has the reply. Until then the hold may look ended to other nodes.
local function restored_mark(of_token)
  return "restored " .. string.match(ARGV.fence, "^%d+") .. " " .. of_token
end

local function was_restored(of_token)
  return redis.call("HEXISTS", KEYS.ended_holds, restored_mark(of_token)) == 1
end

local now_ms = redis_now_ms()
local taken_up = { token = token, ttl_ms = ttl_ms, expires_in_ms = redis_ms(ttl_ms), now_ms = now_ms }
if own and own.token == token then
  taken_up.ttl_ms = math.max(own.ttl_ms, ttl_ms)
  taken_up.expires_in_ms = math.max(taken_up.expires_in_ms, lease_left(lock, own))
  taken_up.first_token, taken_up.details, taken_up.limit = own.first_token, own.details, own.limit
end
local holds, permits, limit, hold_left_ms = string.match(ARGV.more, "^(%d+) (%d+) (%d+) (%d+)$")
if holds then
  taken_up.limit = tonumber(limit)
  -- Redis may count an entry that no node has heard of. A repeat of that request finds its outcome, and adds nothing.
  if taken_up.details then
    holds = math.max(holds, taken_up.details.holds + ARGV.entries)
  end
  -- Nodes do not keep the metadata, so only Redis may still have it.
  local metadata = taken_up.details and taken_up.details.metadata or ""
  taken_up.details = { holds = tonumber(holds), permits = tonumber(permits), granted_at = now_ms, metadata = metadata }
  taken_up.details.max_hold_ms = tonumber(hold_left_ms)
end

local state = state_of(lock, now_ms)
local latest, downgraded, is_given_twice = own and tonumber(own.token) or 0, nil, false
local function stands_beside()
  return state.mode == mode and (mode == "shared" or mode == "semaphore" and state.limit == taken_up.limit)
end
if state.mode == "exclusive" then
  local _, held_token, _, holder = parse_hold(redis.call("GET", lock.hold))
  latest = tonumber(held_token)
  is_given_twice = latest == number and holder ~= owner
  -- The exclusive lease still runs, yet a reader got in after it. Only a downgrade allows that, and it keeps the token.
  downgraded = mode == "shared" and holder ~= owner and latest < number and holder
elseif state.mode and latest <= number and not stands_beside() then
  local live = redis.call("ZRANGEBYSCORE", lock.readers, "(" .. now_ms, "+inf", "LIMIT", 0, 101)
  for _, reader in ipairs(live) do
    local reader_token = tonumber(string.match(redis.call("HGET", lock.reader_holds, reader), "^%d+"))
    latest = math.max(latest, reader_token)
    is_given_twice = is_given_twice or reader_token == number and reader ~= owner
  end
  if mode == "exclusive" and state.mode == "shared" and latest >= number then
    -- The node remembers an exclusive hold, but Redis has readers with this token or a later one. So the hold was downgraded,
    -- and is restored as a shared one.
    mode, latest = "shared", 0
  elseif #live > 100 then
    -- There are too many holders to compare. One of them may have a later token, so this hold is not restored.
    return { LOCK_LOST }
  end
end
if latest > number or is_given_twice then
  record_event(KEYS.lock_events, "lost", lock.hold, owner, token, mode)
  return { LOCK_LOST }
end

-- Removes the hold that ARGV.ended names. Returns whether it did.
local function remove_ended()
  local ended_token, ended_owner = string.match(ARGV.ended, "^(%d+) (.*)$")
  local ended = ended_token and ended_owner ~= owner and find_hold(lock, ended_owner)
  if not ended or ended.token ~= ended_token or was_restored(ended_token) then
    return false
  end
  end_hold(lock, ended_owner, ended)
  local reason = "it had ended before Redis went back to older data"
  record_event(KEYS.lock_events, "released", lock.hold, ended_owner, ended_token, ended.mode, "reason", reason)
  return true
end

if stands_beside() then
  local needed = mode == "semaphore" and permits - (own and own.details.permits or 0) or 0
  local function has_room()
    return (own or state.live < lock_holders_max) and reclaim_permits(lock, state, needed, now_ms)
  end
  if not has_room() and remove_ended() then
    state = state_of(lock, now_ms)
  end
  if not has_room() then
    return { LOCK_LOST }
  end
end

if downgraded then
  local other = find_hold(lock, downgraded)
  other.mode, other.now_ms, other.expires_in_ms = "shared", now_ms, math.max(lease_left(lock, other), 1)
  write_hold(lock, downgraded, other)
end
taken_up.mode = mode
write_hold(lock, owner, taken_up)
if mode == "semaphore" then
  redis.call("HSET", KEYS.ended_holds, restored_mark(token), owner)
  redis.call("PEXPIRE", KEYS.ended_holds, quarantine_left_ms)
end
record_event(KEYS.lock_events, "reattached", lock.hold, owner, token, mode, "ttl_ms", client_ms(taken_up.expires_in_ms))
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply_of_holds({ taken_up }, now_ms), ARGV.caller)
