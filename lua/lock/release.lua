--- lock.release: end one owner's holds on locks of a partition, and give each lock to the next request in the queue.
-- Promises: only the holds of this owner end, and only those with the given tokens, if there are any; all of them end together.
--   An upgraded hold also has its earlier tokens. The request that has waited longest is next, and its node is notified.
-- KEYS: fence wait_queue lock_events outcome? locks
-- ARGV:
--   owner: owner whose holds end
--   tokens?: tokens of the holds to end, one for each lock, separated by spaces, 0 = any hold of this owner; empty = any hold
--     on every lock
--   all?: 1 = end re-entrant holds completely, empty = release them once
-- Replies:
--   OK token? is_repeat? exits? endings[outcome:text holds long_token:digits]: the token of the first hold, and how often it was
--     released now; 0 in a repeat. Then the result for each hold: OK, or one of the codes below. holds = how often this owner
--     still has a re-entrant hold, 0 = it has ended; -1 for other holds. long_token = token of the ended hold, if its lease was
--     longer than 60 s or the request named an earlier token. The token alone says that one plain hold has ended
--   LOCK_NOT_HELD: code for a single lock, never the whole reply: this owner does not hold it
--   TOKEN_STALE: code for a single lock, never the whole reply: this owner's hold has another token
-- Complexity: O(n (log h + log w)) with n locks, at most 16, h holders and w waiting requests; notifies at most 100 requests of
--   each lock, and removes at most 1000 of ended sessions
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

-- In the short form of a call, latest_ms takes the place of the first optional argument that is left out (see lib/time_bound).
local required_arguments = 3 -- the last of them is the owner, which may begin with the mark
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
    local endings_at = 3 -- a stored outcome is OK, no_token and the endings
    if #first_outcome == endings_at then
      local holds = first_outcome[endings_at] -- layout 2 kept only the count of a re-entrant hold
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

-- The fast paths for plain holds: of one lock, or of several that nobody waits for. They precede the functions that the other cases
-- need, because defining those costs more than a whole fast path.
local token, ttl_ms, holder = string.match(hold or "", Hold.plain_pattern)
if holder == owner then
  local has_nobody_to_notify = redis.call("EXISTS", KEYS.waiters, KEYS.lock_events) == 0
  local long_token = ttl_ms - Limits.lease_ms_short > 0 and token or ""
  if is_single then
    -- One lock. It may have waiters, unless the partition records events or guards holds.
    local is_named_hold = ARGV.tokens == "" or ARGV.tokens == token
    if is_named_hold and (has_nobody_to_notify or redis.call("EXISTS", KEYS.lock_events, KEYS.ended_holds) == 0) then
      redis.call("DEL", KEYS.hold) -- a full Redis lets a script continue if this is its first write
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

-- The general path. A restored hold records its last release, although the outcome of that request may be lost.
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
