--- lock.withdraw: remove an abandoned request from the wait queues, and release the locks that were granted to it.
-- Promises: only a request of this session leaves the queues. A grant is undone only if no other attempt received it, and the
--   owner does not rely on it. The request that has waited longest for each lock is next.
-- KEYS: fence lock lock_events outcome?
--     other_hold+ other_readers+ other_reader_holds+ other_waiters+ other_waiter_info+
-- ARGV:
--   owner: owner string of the request
--   waiter: id of the waiting request, hexadecimal
--   session: session of the node, hexadecimal
--   tokens?: token of each granted hold, separated by spaces; empty = they are not known
--   holds=0: the count of a re-entrant hold just after this request's grant; needed only without a request id
--   caller?: the attempt id of the request that has disconnected, hexadecimal; empty without a request id
-- Replies:
--   OK locks[position outcome:text holds long_token:digits]: for each lock, the request's position in the queue (from 1, 0 = it
--     did not wait), and the result for its hold as in lock.release
--   LOCK_HELD: code for a single lock, never the whole reply: the hold stays, because the owner relies on it
--   LOCK_NOT_HELD: code for a single lock, never the whole reply: there was no hold to release
--   TOKEN_STALE: code for a single lock, never the whole reply: this owner's hold has another token
-- Complexity: O(n (log h + log w)) with n locks, at most 16, h holders and w waiting requests; each queue is bounded like in
--   lock.release
-- Retry: safe, except for a re-entrant hold without a fingerprint

-- Called when an acquire or upgrade is abandoned, as after a timeout or a disconnect. It removes the request from the wait
-- queues. If the locks were already granted, it also releases them, with these exceptions:
-- * A retry of the request has received the same grant (see lock/lib/reply_recipients).
-- * The request re-entered a hold, and the hold's count has changed since.
-- * The request began a hold, and the owner has since upgraded or partly released it.
-- In these cases the stored outcome stays too, so that a retry does not acquire the lock a second time.
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local TimeBound = require("lib.time_bound")
local Grant = require("lock.lib.grant")
local Hold = require("lock.lib.hold")
local MultiLock = require("lock.lib.multi_lock")
local ReleaseHold = require("lock.lib.release_hold")
local ReleaseReply = require("lock.lib.release_reply")
local ReplyRecipients = require("lock.lib.reply_recipients")
local Turns = require("lock.lib.turns")
local WaitQueue = require("lock.lib.wait_queue")

local late = TimeBound.refusal(ARGV.latest_ms)
if late then
  return late
end
local fence, owner, waiter, wake_channel = ARGV.fence, ARGV.owner, ARGV.waiter, ARGV.wake_channel
local locks = MultiLock.locks_from(KEYS.lock, KEYS, FIRST.other_hold)
local tokens = MultiLock.tokens_from(ARGV.tokens)

-- Whether the owner relies on the hold with this token, as in the last two exceptions above. `holds` is the re-entrant count just
-- after this request's grant.
local function is_relied_on(lock, token, holds)
  local own = Hold.find(lock, owner)
  if not own or not Hold.has_token(own, token) then
    return false
  end
  if holds > 1 then
    return own.details and own.details.holds ~= holds
  end
  return Hold.is_known_to_owner(own)
end

local first_outcome, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
local own_token, holds_then = tokens[1], ARGV.holds
if first_outcome and not is_refused then
  own_token, holds_then = Grant.token_in(first_outcome, 1), Grant.holds_in(first_outcome) or ARGV.holds
end
-- Only a request for one lock can be re-entrant.
local stays = #locks == 1 and own_token and is_relied_on(locks[1], own_token, tonumber(holds_then))
Memory.ignore_maxmemory(KEYS.tokens)
local granted = not stays and ReplyRecipients.remove(KEYS.outcome, ARGV.fingerprint, ARGV.caller)

local reply = { OK }
for number, lock in ipairs(locks) do
  local session, mode = WaitQueue.parse_waiter(redis.call("HGET", lock.waiter_info, waiter) or "")
  local position = 0
  if session == ARGV.session then
    position = (redis.call("ZRANK", lock.waiters, waiter) or -1) + 1
    WaitQueue.leave(lock, waiter, mode)
    WaitQueue.forget_if_empty(lock)
    Turns.pass_on(lock, nil, fence, wake_channel)
  end
  WaitQueue.forget_notice(lock, waiter)
  -- With a request id, the stored outcome decides what to release. Without one, the node supplies the tokens.
  local token = granted and Grant.token_in(granted, number) or ARGV.fingerprint == "" and tokens[number]
  local code, holds, long_token = LOCK_NOT_HELD, ReleaseReply.not_reentrant, ""
  if stays then
    code = LOCK_HELD
  elseif token then
    code, holds, long_token = ReleaseHold.release(lock, owner, token, false, fence, wake_channel, KEYS.lock_events)
  end
  reply[#reply + 1], reply[#reply + 2], reply[#reply + 3], reply[#reply + 4] = position, code, holds, long_token
end
return reply
