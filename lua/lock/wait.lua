--- lock.wait: take locks of a partition, all or none, or wait in their queues until it is the request's turn in all.
-- Promises: requests are served in the order of their arrival, in any mode and through any node. A request is in all its queues
--   or in none. If it was retried, its last attempt gets the locks. Two requests have the same order in all queues that they
--   share, so they never wait for each other.
-- KEYS: fence lock lock_events outcome?
--     other_hold+ other_readers+ other_reader_holds+ other_waiters+ other_waiter_info+
-- ARGV:
--   owner: owner string of the request
--   ttl_ms: length of the lease, ms
--   waiter: id of the waiting request, hexadecimal
--   session: session of the node, hexadecimal
--   session_ms: how long the session lasts unless the node renews it, ms
--   wait_ms: how long the caller waits at most, ms
--   highest_token: highest token of this partition that the caller knows, or the first number of the generation
--   mode?: shared or semaphore, empty = exclusive
--   detail?: further options (see lock/lib/grant), empty = a plain lock
--   caller?: the attempt id, which distinguishes a request from its retries, hexadecimal (see lock/lib/reply_recipients);
--     empty without a request id
--   guard=0: 1 = Redis may evict keys, so the holds are guarded (see lock/lib/eviction_guard)
-- Replies:
--   OK (from lock/lib/grant): the locks are granted. The reply has each lock's fencing token
--   LOCK_HELD places[position left_ms behind?:bytes]: the request waits. `places` has a record for each queue. position counts
--     from 1. left_ms is the time until the blocking hold or turn ends, 0 = the request waits only for other locks. behind is the
--     id of the request before it, if this one has just joined
--   LOCK_WAITERS_FULL number: 10000 requests already wait for the lock with this number, from 1
--   LIMIT_MISMATCH limit: the semaphore is held or waited for with this other limit
--   LOCK_QUARANTINE left_ms: this is the retry of a granted request, but Redis lost data, so the holds may have ended
-- Complexity: O(n (log h + log w)) with n locks, at most 16, h holders and w waiting requests; each queue is bounded like in
--   lock.release
-- Retry: safe with the same waiter

-- Called for an acquire that is willing to wait. A script cannot block, so the node usually calls it twice with the same
-- `waiter`. The first call joins the wait queues. When a lock becomes available, the request gets a turn, a short time in which
-- the lock is reserved for it, and its node is notified. The second call then claims the locks.
--
-- lock/lib/turns describes turns, and lock/lib/wait_queue the queue and the nodes' sessions.
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local TimeBound = require("lib.time_bound")
local Tokens = require("lib.tokens")
local Limits = require("limits")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")
local MultiLock = require("lock.lib.multi_lock")
local PlainTurns = require("lock.lib.plain_turns")
local Turns = require("lock.lib.turns")
local WaitQueue = require("lock.lib.wait_queue")

local found = redis.call("MGET", KEYS.fence, KEYS.tokens)
local installed, counter = found[1], found[2]
local refusal, first_outcome = Idempotency.begin_request(installed, ARGV.fence, KEYS.outcome, ARGV.fingerprint)
refusal = refusal or TimeBound.refusal(ARGV.latest_ms)
if refusal then
  return refusal
end
Memory.ignore_maxmemory_for_short_lease(KEYS.tokens, ARGV.ttl_ms)

-- The fast paths for one exclusive lock without options: the request claims it in its turn, or joins the queue. They come first
-- because defining the general path's functions costs more than a whole fast path.
local may_grant = counter and #counter == #ARGV.highest_token and counter > ARGV.highest_token -- inlines PlainGrant.may_grant
local is_plain = may_grant and not first_outcome and ARGV.mode == "" and ARGV.detail == "" and ARGV.guard == "0"
if is_plain and not KEYS[FIRST.other_hold] and redis.call("EXISTS", KEYS.lock_events, KEYS.ended_holds) == 0 then
  local lock = KEYS.lock
  local waiter = ARGV.waiter
  local hold = redis.call("GET", KEYS.hold)
  local now_ms = Clock.now_ms()
  local info = redis.call("HGET", lock.waiter_info, waiter)
  local waiters_ahead = not info and redis.call("ZCARD", lock.waiters)
  if info then
    local _, _, _, turn_ends_at, fingerprint = WaitQueue.parse_waiter(info)
    if not hold and fingerprint == ARGV.fingerprint and turn_ends_at - now_ms > 0 then
      PlainTurns.take(lock, waiter, ARGV.owner, counter, ARGV.ttl_ms, now_ms, ARGV.wake_channel)
      local reply = { OK, counter + 0, ARGV.ttl_ms + 0, Grant.about_plain }
      return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply, ARGV.caller)
    end
  elseif waiters_ahead < Limits.lock_waiters_max then
    WaitQueue.keep_session(lock, ARGV.session, ARGV.session_ms, now_ms)
    -- ends_at is when the exclusive hold or the first request's turn ends. In any other state it stays nil, and the general path
    -- takes over.
    local ends_at
    if not hold then
      ends_at = PlainTurns.give(lock, now_ms, ARGV.wake_channel)
    elseif string.sub(hold, 1, 1) == Hold.exclusive_prefix then
      ends_at = now_ms + math.max(redis.call("PTTL", lock.hold), 1)
    end
    if ends_at then
      WaitQueue.forget_notice(lock, waiter)
      local behind = WaitQueue.join(lock, waiter)
      WaitQueue.write_waiter(lock, waiter, ARGV.session, "exclusive", "0", WaitQueue.not_notified, ARGV.fingerprint, ARGV.owner)
      WaitQueue.keep(lock, ARGV.session_ms + ARGV.wait_ms)
      Turns.record_next_check(lock, ends_at)
      return { LOCK_HELD, waiters_ahead + 1, ends_at - now_ms, behind }
    end
  end
end

-- The general path handles several locks, all modes and options, retries, and the quarantine after a loss of data.
local begins_in_ms = Tokens.grants_begin_in_ms(counter, ARGV.highest_token)
if not begins_in_ms then
  return { FENCE_MISSING }
end
local locks = MultiLock.locks_from(KEYS.lock, KEYS, FIRST.other_hold, ARGV.guard)
local now_ms = Clock.now_ms()
local owner = ARGV.owner
local mode = ARGV.mode == "" and "exclusive" or ARGV.mode
local waiter, session, wake_channel = ARGV.waiter, ARGV.session, ARGV.wake_channel
if first_outcome then
  return Grant.repeat_reply(locks, first_outcome, owner, ARGV.fence, KEYS.outcome, ARGV.caller, now_ms)
end

-- Find out in which queues the request already waits, and whether it is its turn in all of them.
local options = Grant.parse_options(ARGV.detail)
local joined_count = 0 -- in how many of the queues the request already waits
local full_number -- the number of the first lock whose queue is full
local has_all_turns = begins_in_ms == 0
for number, lock in ipairs(locks) do
  local info = redis.call("HGET", lock.waiter_info, waiter)
  if info then
    local _, _, _, turn_ends_at, fingerprint = WaitQueue.parse_waiter(info)
    if fingerprint ~= ARGV.fingerprint then
      return { REQUEST_ID_REUSED }
    end
    joined_count = joined_count + 1
    if has_all_turns then
      local has_turn = tonumber(turn_ends_at) > now_ms
      has_all_turns = has_turn and Grant.try_make_room(lock, Hold.state_of(lock, now_ms), mode, options.permits, owner, now_ms)
    end
  else
    has_all_turns = false
    if not full_number and redis.call("ZCARD", lock.waiters) >= Limits.lock_waiters_max then
      full_number = number
    end
  end
  -- The limit cannot change while the request is in the queue, but it can after Redis has evicted the request's position.
  if mode == "semaphore" and not (info and WaitQueue.has_position(lock, waiter)) then
    local limit = Hold.state_of(lock, now_ms).limit or WaitQueue.waiting_limit(lock)
    if limit and limit ~= options.limit then
      return { LIMIT_MISMATCH, limit }
    end
  end
end
if full_number then
  return { LOCK_WAITERS_FULL, full_number }
end

if not has_all_turns then
  -- Join the queues, or stay in them. A request that was dropped from one queue moves to the end of all its queues. Otherwise two
  -- requests could have different orders in two queues, and wait for each other.
  local must_join = joined_count < #locks
  for _, lock in ipairs(locks) do
    must_join = must_join or not WaitQueue.has_position(lock, waiter)
  end
  local session_ms = tonumber(ARGV.session_ms)
  local behind = {} -- the id of the request before this one, by the number of the lock
  WaitQueue.keep_session(locks[1], session, session_ms, now_ms)
  for number, lock in ipairs(locks) do
    WaitQueue.forget_notice(lock, waiter)
    if must_join then
      behind[number] = WaitQueue.join(lock, waiter)
    end
    if joined_count == 0 and mode == "semaphore" then
      WaitQueue.count_semaphore_waiter(lock, options.limit)
    end
    WaitQueue.write_waiter(lock, waiter, session, mode, options.permits, WaitQueue.not_notified, ARGV.fingerprint, owner)
    WaitQueue.keep(lock, session_ms + ARGV.wait_ms)
  end

  -- Advance each queue, except in a quarantine. If a lock has room, the request may get its turn at once.
  local blocked_until = {} -- when to check again, by the number of each lock that still blocks the request
  for number, lock in ipairs(locks) do
    local _, recheck_at, has_turn -- recheck_at is set if the queue can advance before the last hold ends
    if begins_in_ms == 0 then
      _, recheck_at, has_turn = Turns.hand_over(lock, now_ms, wake_channel, waiter)
    end
    if not has_turn then
      local earliest_at = now_ms + math.max(begins_in_ms, 1)
      blocked_until[number] = math.max(recheck_at or Hold.held_until(lock, now_ms), earliest_at)
    end
  end

  -- If any lock blocks the request, it waits, and keeps its turns at the others.
  if next(blocked_until) then
    local reply = { LOCK_HELD }
    for number, lock in ipairs(locks) do
      local left_ms = 0
      if blocked_until[number] then
        left_ms = blocked_until[number] - now_ms
        Turns.record_next_check(lock, blocked_until[number])
      else
        WaitQueue.write_waiter(lock, waiter, session, mode, options.permits, WaitQueue.has_responded, ARGV.fingerprint, owner)
        Turns.wake_if_sooner(lock, wake_channel, now_ms + session_ms)
      end
      local position = redis.call("ZRANK", lock.waiters, waiter) + 1
      reply[#reply + 1] = position
      reply[#reply + 1] = left_ms
      reply[#reply + 1] = behind[number] or ""
    end
    return reply
  end
end

-- It is the request's turn in every queue, so it takes the locks.
for _, lock in ipairs(locks) do
  WaitQueue.forget_notice(lock, waiter)
  WaitQueue.leave(lock, waiter, mode)
end
local ttl_ms = tonumber(ARGV.ttl_ms)
local reply = Grant.to_owner(locks, owner, mode, ttl_ms, options, now_ms, KEYS.lock_events, {})
for _, lock in ipairs(locks) do
  WaitQueue.forget_if_empty(lock)
  -- Wake the other waiting nodes if the new lease ends before their next check. For a semaphore only the new hold matters,
  -- because they already know when the other holds end.
  local ends_at = mode == "semaphore" and now_ms + Lease.redis_ms(ttl_ms) or Hold.held_until(lock, now_ms)
  Turns.wake_if_sooner(lock, wake_channel, ends_at)
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply, ARGV.caller)
