-- Releases one hold, for lock.release and lock.withdraw.
local Limits = require("limits")
local ChangeHold = require("lock.lib.change_hold")
local Events = require("lock.lib.events")
local Hold = require("lock.lib.hold")
local ReleaseReply = require("lock.lib.release_reply")
local Turns = require("lock.lib.turns")

local ReleaseHold = {}

-- Ends an owner's hold, and notifies the next waiting request. A re-entrant hold with a count above 1 is only decremented, unless
-- `is_whole` is set. `token` must identify the hold (see Hold.has_token), or be nil or false for any hold of this owner.
-- `fingerprint` is passed to ChangeHold.release_once. The results are:
-- 1. OK, LOCK_NOT_HELD or TOKEN_STALE.
-- 2. The remaining count of a re-entrant hold, or `not_reentrant`.
-- 3. The hold's token if nodes must be notified of its end, else "". They must be if the lease was long, or if the
--    caller named a token from before an upgrade.
-- 4. The hold, after OK only.
function ReleaseHold.release(lock, owner, token, is_whole, fence, wake_channel, events, fingerprint)
  local own = Hold.find(lock, owner)
  if not own then
    return LOCK_NOT_HELD, ReleaseReply.not_reentrant, ""
  end
  if token and not Hold.has_token(own, token) then
    return TOKEN_STALE, ReleaseReply.not_reentrant, ""
  end
  local holds = not is_whole and ChangeHold.release_once(lock, owner, own, fingerprint)
  if holds then
    return OK, holds, "", own
  end
  ChangeHold.remove(lock, owner, own)
  own.exits = (own.exits or 0) + 1
  Events.record(events, "released", lock.hold, owner, own.token, own.mode)
  Turns.pass_on(lock, own.mode, fence, wake_channel)
  local must_notify = own.ttl_ms - Limits.lease_ms_short > 0 or token and token ~= own.token
  local is_reentrant = own.details and own.details.holds > 0
  return OK, is_reentrant and 0 or ReleaseReply.not_reentrant, must_notify and own.token or "", own
end

return ReleaseHold
