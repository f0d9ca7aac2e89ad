-- The steps of granting locks: parse the request's options, check for room, write the holds, and build the reply. lock/lib/hold
-- describes the tables `lock` and `own`. A lock's `number` is its position in the request, from 1.
-- Replies:
--   OK token ttl_ms? about?:bytes others[token ttl_ms about:bytes]: the holder may rely on the lock for ttl_ms from now, also
--     after a retry. ttl_ms may be missing if it is the requested time, and is -1 if the lease is over. `about` is empty for a
--     plain exclusive hold, else "<mode> <holds> <permits> <limit> <hold_left_ms> <first_token>,<exits>,<last_release>", with 0
--     or nothing for what does not apply. `others` has the same values for each further lock
--   LOCK_RELEASED token:digits number: the locks were granted to this request, but its hold on the lock with this number, from 1,
--     has ended since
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
-- Sent instead of ttl_ms if nothing is left of the lease.
local lease_is_over = -1
-- The value `about` for holds without details. It is empty for an exclusive hold, and the mode with this suffix for any other.
Grant.about_plain = ""
local about_without_details = " 0 0 0 0 0,0,"

-- Parses the argument `detail` of an acquire. It is empty for a request without options, and otherwise has this form:
--   <reentrant> <permits> <limit> <max_hold_ms> <metadata>
-- reentrant is 1 or 0. permits and limit are 0 except for a semaphore. A max_hold_ms of 0 means no limit. metadata is any bytes.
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

-- Returns the details to store with a new hold, or nothing if the request has no options.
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

-- Returns whether the lock has room for this owner as a new holder, without regard to waiting requests. It removes expired holds
-- of a semaphore if it needs their permits. `state` comes from Hold.state_of.
--
-- If there is no room, the second result is the time at which to check again: the end of the owner's own hold, or of the
-- semaphore's first hold to expire. Without a second result, the request should wait for the end of the last hold.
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

-- Extracts the token of the lock with this number from an OK reply, as a string.
function Grant.token_in(reply, number)
  local before = 1 + values_per_lock * (number - 1) -- the code comes first
  return string.format("%.0f", reply[before + token_offset])
end

-- Extracts the re-entrant count of the first hold from an OK reply, as a string. Returns nil for a plain exclusive hold.
function Grant.holds_in(reply)
  return string.match(reply[1 + about_offset] or "", "^%l+ (%d+)")
end

-- Builds the OK reply for a list of holds, each a table as for ChangeHold.write.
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

-- Grants all locks to the owner, and returns the reply. The caller has checked that they have room. reentered[number] is the
-- owner's existing hold if it re-enters that lock. Such a hold keeps its token, and its count increases.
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

-- Builds the reply to the retry of a request that was granted. `granted` is the stored first reply, which may be out of date:
-- leases have run down, and an upgrade may have changed a token. So this returns the holds as they are now, or LOCK_RELEASED if
-- one has ended. On success it records `attempt_id` as a recipient of the grant. `is_trusted` is the result of Tokens.is_proven.
function Grant.repeat_reply(locks, granted, owner, fence, outcome, attempt_id, now_ms, is_trusted)
  -- The tokens of one grant have the same generation, so it is enough to check the first.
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
  ReplyRecipients.add(outcome, attempt_id)
  return Grant.reply_of_holds(own_holds, now_ms)
end

return Grant
