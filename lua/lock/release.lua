--- lock.release: end one owner's holds on locks of a partition, and give each lock to the next request in the queue.
-- Promises: only this owner's holds end, and all in one step. If tokens are given, they must match. A token from before an
--   upgrade also matches. The request that has waited longest is next, and its node is notified.
-- KEYS: fence wait_queue lock_events outcome? locks
-- ARGV:
--   owner: owner whose holds end
--   tokens?: tokens of the holds to end, one for each lock, separated by spaces, 0 = any hold of this owner; empty = any hold
--     on every lock
--   all?: 1 = end re-entrant holds completely, empty = decrement their count
-- Replies:
--   OK token? is_repeat? exits? endings[outcome:text holds long_token:digits]: token and exits are the first hold's token and its
--     number of releases so far, or 0 in a retry. `endings` has the result for each lock. outcome is OK or a code below. holds is
--     the remaining count of a re-entrant hold, else -1. long_token is the ended hold's token, if its lease was longer than 60 s
--     or the request named an earlier token. A reply with only the token means that one plain hold has ended
--   LOCK_NOT_HELD: code for a single lock, never the whole reply: this owner does not hold it
--   TOKEN_STALE: code for a single lock, never the whole reply: this owner's hold has another token
-- Complexity: O(n (log h + log w)) with n locks, at most 16, h holders and w waiting requests; notifies at most 100 requests of
--   each lock, and removes at most 1000 of ended sessions

-- A "plain" hold is exclusive and has no options (see lock/lib/hold). The next waiting request is not granted the lock here. It
-- gets a turn, in which its node claims the lock with lock.wait (see lock/lib/turns).
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local TimeBound = require("lib.time_bound")
local Limits = require("limits")
local Hold = require("lock.lib.hold")
local MultiLock = require("lock.lib.multi_lock")
local PlainTurns = require("lock.lib.plain_turns")
local ReleaseHold = require("lock.lib.release_hold")
local ReleaseReply = require("lock.lib.release_reply")
local Turns = require("lock.lib.turns")

-- In the short form of a call, the node omits unused optional arguments, and sends "<" and latest_ms last (see lib/time_bound).
-- Take care with a new argument: if it can come last and begin with "<", this code would mistake it for the bound.
local required_arguments = 3 -- the last of them is the owner, which may itself begin with "<"
local latest_ms, last_argument = ARGV.latest_ms, ARGV[#ARGV]
if string.byte(last_argument) == TimeBound.short_form_mark and #ARGV > required_arguments then
  latest_ms = string.sub(last_argument, 2)
  ARGV[#ARGV] = nil -- luacheck: ignore 122
end
local fence = redis.call("GET", KEYS.fence)
local hold = redis.call("GET", KEYS.hold)
local owner = ARGV.owner
if fence ~= ARGV.fence then
  return Fence.refusal(fence, ARGV.fence)
end
if ARGV.fingerprint ~= "" then
  local first_outcome, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
  if is_refused then
    return first_outcome
  end
  if first_outcome then
    -- This is a retry. The stored reply consists of OK, no_token and the endings.
    local endings_at = 3
    if #first_outcome == endings_at then
      -- The scripts of data layout 2 stored only the count of a re-entrant hold.
      local holds = first_outcome[endings_at]
      return { OK, ReleaseReply.no_token, ReleaseReply.repeated, ReleaseReply.no_exit, OK, holds, "" }
    end
    return { OK, ReleaseReply.no_token, ReleaseReply.repeated, ReleaseReply.no_exit, unpack(first_outcome, endings_at) }
  end
end
local is_single = not KEYS[FIRST.other_hold]
if is_single and not hold then
  local late = TimeBound.refusal(latest_ms)
  if late then
    return late
  end
  return { OK, ReleaseReply.no_token, ReleaseReply.first_call, ReleaseReply.no_exit, LOCK_NOT_HELD, ReleaseHold.not_reentrant, "" }
end

-- The fast paths release one plain hold, or several that nobody waits for. They come first because the build defines a module's
-- functions where they are first needed, and defining those of the general path takes longer than a whole fast path.
local token, ttl_ms, holder = string.match(hold or "", Hold.plain_pattern)
if holder == owner then
  local has_nobody_to_notify = redis.call("EXISTS", KEYS.waiters, KEYS.lock_events) == 0
  local long_token = ttl_ms - Limits.lease_ms_short > 0 and token or ""
  if is_single then
    -- One lock. The general path is needed if events are recorded, or if requests wait and holds are guarded against eviction.
    local is_named_hold = ARGV.tokens == "" or ARGV.tokens == token
    if is_named_hold and (has_nobody_to_notify or redis.call("EXISTS", KEYS.lock_events, KEYS.ended_holds) == 0) then
      -- DEL must be the first write, so that the script also runs above maxmemory (see lib/memory).
      redis.call("DEL", KEYS.hold)
      if not has_nobody_to_notify then
        local counter = tonumber(redis.call("GET", KEYS.tokens) or nil) -- nil in a quarantine
        local may_grant = counter and counter > CounterLoss.first_count(fence)
        local has_given_turn = may_grant and PlainTurns.give(KEYS.wait_queue, Clock.now_ms(), ARGV.wake_channel)
        if not has_given_turn then
          Turns.pass_on(KEYS.wait_queue, "exclusive", fence, ARGV.wake_channel)
        end
      end
      if ARGV.fingerprint ~= "" then
        local endings = { "ok", ReleaseHold.not_reentrant, long_token }
        Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, ReleaseReply.no_token, unpack(endings) })
      end
      if long_token == "" then
        return token + 0
      end
      return { OK, token + 0, ReleaseReply.first_call, ReleaseReply.one_exit, OK, ReleaseHold.not_reentrant, long_token }
    end
  elseif has_nobody_to_notify then
    -- Several locks. All are read before any is released.
    local are_plain = true
    local hold_keys = { KEYS.hold }
    local found_tokens = token -- separated by spaces
    local endings = { "ok", ReleaseHold.not_reentrant, long_token }
    for at = FIRST.other_hold, #KEYS, MultiLock.keys_per_lock do
      local other_token, other_ttl_ms, other_holder = string.match(redis.call("GET", KEYS[at]) or "", Hold.plain_pattern)
      if other_holder ~= owner or redis.call("EXISTS", KEYS[at + MultiLock.waiters_offset]) == 1 then
        are_plain = false
        break
      end
      hold_keys[#hold_keys + 1] = KEYS[at]
      found_tokens = found_tokens .. " " .. other_token
      endings[#endings + 1] = OK
      endings[#endings + 1] = ReleaseHold.not_reentrant
      endings[#endings + 1] = other_ttl_ms - Limits.lease_ms_short > 0 and other_token or ""
    end
    if are_plain and (ARGV.tokens == "" or ARGV.tokens == found_tokens) then
      redis.call("DEL", unpack(hold_keys))
      Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, ReleaseReply.no_token, unpack(endings) })
      return { OK, token + 0, ReleaseReply.first_call, ReleaseReply.one_exit, unpack(endings) }
    end
  end
end

-- The general path. It first checks for a retry whose stored outcome Redis has lost, which must not decrement a re-entrant hold
-- twice. A restored hold still has the fingerprint of its last release request, which identifies such a retry.
local locks = MultiLock.locks_from(KEYS.wait_queue, KEYS, FIRST.other_hold)
local may_be_repeat = not holder and ARGV.fingerprint ~= "" -- a plain hold records no release
local own = may_be_repeat and Hold.find(locks[1], owner)
if own and own.last_release == ARGV.fingerprint then
  return { OK, ReleaseReply.no_token, ReleaseReply.repeated, ReleaseReply.no_exit, OK, own.details.holds, "" }
end

local late = TimeBound.refusal(latest_ms)
if late then
  return late
end
Memory.ignore_maxmemory(KEYS.tokens)
local endings = {}
local has_released = false
local tokens = MultiLock.tokens_from(ARGV.tokens)
local first_token, first_exits = ReleaseReply.no_token, ReleaseReply.no_exit
for number, lock in ipairs(locks) do
  local code, holds, long_token, released = ReleaseHold.release(
    lock, owner, tokens[number], ARGV.all == "1", ARGV.fence, ARGV.wake_channel, KEYS.lock_events, ARGV.fingerprint
  )
  if code == OK then
    has_released = true
    if number == 1 then
      first_token, first_exits = tonumber(released.token), released.exits
    end
  end
  endings[#endings + 1] = code
  endings[#endings + 1] = holds
  endings[#endings + 1] = long_token
end
if has_released then
  Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, ReleaseReply.no_token, unpack(endings) })
end
return { OK, first_token, ReleaseReply.first_call, first_exits, unpack(endings) }
