-- Parses what a request asks for, checks whether there is room for it, and builds the reply.
-- Replies:
--   OK token ttl_ms? about?:bytes others[token ttl_ms about:bytes]: the holder may rely on the lock for ttl_ms from now, also
--     when this is a repeat. ttl_ms is missing when it is the requested time, and -1 when the lease is over. `about` is empty
--     for a plain exclusive hold, else "<mode> <holds> <permits> <limit> <hold_left_ms> <first_token>,<exits>,<last_release>",
--     with 0 or nothing for what does not apply. `others`: the same for each further lock
--   LOCK_RELEASED token:digits number: the locks were granted to this request, but its hold on the lock with this number, from
--     1, has ended since
local Tokens = require("lib.tokens")
local Limits = require("limits")
local ChangeHold = require("lock.lib.change_hold")
local Events = require("lock.lib.events")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")
local ReplyRecipients = require("lock.lib.reply_recipients")

local Grant = {}

-- After its code, a reply has token, ttl_ms and about for each lock.
local values_per_lock, token_offset, about_offset = 3, 1, 3
-- In a reply, this takes the place of ttl_ms.
local lease_is_over = -1
-- The `about` of a plain exclusive hold, and what follows the mode in that of any other hold without details.
Grant.about_plain = ""
local about_without_details = " 0 0 0 0 0,0,"

-- Further options of an acquire, besides mode and lease, in one argument; empty for a plain lock:
--   <reentrant> <permits> <limit> <max_hold_ms> <metadata>
-- reentrant: 1 or 0; permits and limit: of a semaphore, else 0; max_hold_ms: 0 = none; metadata: any bytes.
function Grant.parse_options(text)
  if text == "" then
    return { is_plain = true, permits = 0, limit = 0 }
  end
  local reentrant, permits, limit, max_hold_ms, metadata = string.match(text, "^(%d) (%d+) (%d+) (%d+) (.*)$")
  return {
    is_reentrant = reentrant == "1",
    permits = tonumber(permits),
    limit = tonumber(limit),
    max_hold_ms = tonumber(max_hold_ms),
    metadata = metadata,
  }
end

-- The details of a hold that is granted with these options (see lock/lib/hold); nothing for a plain hold.
local function new_details(options, now_ms)
  if options.is_plain then
    return
  end
  return {
    holds = options.is_reentrant and 1 or 0,
    permits = options.permits,
    granted_at = now_ms,
    max_hold_ms = options.max_hold_ms,
    metadata = options.metadata,
  }
end

-- Makes room for one more holder if ended holds of a semaphore are in the way, and returns whether the lock has room. If not, also
-- returns when the blocking hold ends, or may end, unless that is the last hold to end. `state`: the result of Hold.state_of.
-- Waiting requests are not considered.
function Grant.try_make_room(lock, state, mode, permits, owner, now_ms)
  if not state.mode then
    return true
  end
  if state.mode ~= mode or mode == "exclusive" or (mode == "shared" and state.live >= Limits.lock_holders_max) then
    return false
  end
  local own_ends_at = Hold.ends_of_reader(lock, owner)
  if own_ends_at > now_ms then
    return false, own_ends_at
  end
  if ChangeHold.reclaim_permits(lock, state, permits, now_ms) then
    return true
  end
  local first_ends_at = redis.call("ZRANGEBYSCORE", lock.readers, "(" .. now_ms, "+inf", "WITHSCORES", "LIMIT", 0, 1)[2]
  return false, tonumber(first_ends_at)
end

-- The token of the lock with this number in a reply that has granted it, as digits.
function Grant.token_in(reply, number)
  local before = 1 + values_per_lock * (number - 1) -- the code comes first
  return string.format("%.0f", reply[before + token_offset])
end

-- How often the owner had the first hold of such a reply, as digits; nothing for a plain exclusive hold.
function Grant.holds_in(reply)
  return string.match(reply[1 + about_offset] or "", "^%l+ (%d+)")
end

-- The reply that describes an owner's holds; each is a table as for ChangeHold.write.
function Grant.reply_of_holds(own_holds, now_ms)
  local values = {}
  for _, own in ipairs(own_holds) do
    local details = own.details
    local about = Grant.about_plain
    if details or own.first_token then
      local holds = details and details.holds or 0
      local permits = details and details.permits or 0
      local hold_left_ms = Lease.hold_left_reply(details, now_ms)
      about = string.format(
        "%s %d %d %d %.0f %s,%d,%s",
        own.mode, holds, permits, own.limit or 0, hold_left_ms, own.first_token or "0", own.exits or 0, own.last_release or ""
      )
    elseif own.mode ~= "exclusive" then
      about = own.mode .. about_without_details
    end
    values[#values + 1] = tonumber(own.token)
    values[#values + 1] = own.expires_in_ms > 1 and Lease.client_ms(own.expires_in_ms) or lease_is_over
    values[#values + 1] = about
  end
  return { OK, unpack(values) }
end

-- Gives free locks to one owner and returns the reply. `reentered`: by number, re-entrant holds of this owner that are taken
-- again.
function Grant.to_owner(locks, owner, mode, ttl_ms, options, now_ms, events, reentered)
  local own_holds = {}
  for number, lock in ipairs(locks) do
    local own = reentered[number]
    if own then
      own.details = own.details or { holds = 0, permits = 0, granted_at = now_ms, max_hold_ms = 0, metadata = "" }
      own.details.holds = math.max(own.details.holds, 1) + 1
      Lease.extend(lock, own, ttl_ms, now_ms)
    else
      own = { mode = mode, ttl_ms = ttl_ms, expires_in_ms = Lease.redis_ms(ttl_ms), now_ms = now_ms, limit = options.limit }
      own.token = Tokens.issue(lock.tokens)
      own.details = new_details(options, now_ms)
      Events.record(events, "granted", lock.hold, owner, own.token, mode, "ttl_ms", ttl_ms)
    end
    ChangeHold.write(lock, owner, own)
    own_holds[number] = own
  end
  return Grant.reply_of_holds(own_holds, now_ms)
end

-- The reply to a repeated request whose locks were granted before: its holds as they are now, if it still has all of them. An
-- upgrade may have changed a token. `granted` is the first reply. The caller is added to the stored outcome.
function Grant.repeat_reply(locks, granted, owner, fence, outcome, caller, now_ms, is_trusted)
  -- All these tokens are of one generation.
  local refusal = not is_trusted and Tokens.refuse_unproven(Grant.token_in(granted, 1), fence, locks[1].tokens)
  if refusal then
    return refusal
  end
  local own_holds = {}
  for number, lock in ipairs(locks) do
    local own = Hold.find(lock, owner)
    local token = Grant.token_in(granted, number)
    if not own or not Hold.has_token(own, token) then
      return { LOCK_RELEASED, token, number }
    end
    own.expires_in_ms = Lease.left_ms(lock, own)
    own_holds[number] = own
  end
  ReplyRecipients.add(outcome, caller)
  return Grant.reply_of_holds(own_holds, now_ms)
end

return Grant
