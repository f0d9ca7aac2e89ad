--- lock.force_release: end holds on an operator's behalf, and give the lock to the next request in the queue.
-- Promises: only the holds named by owner and token end, even if an upgrade has given them another token since. The request
--   that has waited longest gets the lock, and its node is notified.
-- KEYS: fence lock lock_events
-- ARGV:
--   reason: the operator's reason, as text
--   owner+: holder of the lock
--   token+: token of the hold to end
-- Replies:
--   OK ended upgraded[owner:text token:digits]: the number of holds that ended, and the current token of each one that was named
--     by a token from before an upgrade
-- Complexity: O(k log h + log w) with k named holds, h shared holders and w waiting requests; bounded like lock.release
local ChangeHold = require("lock.lib.change_hold")
local Events = require("lock.lib.events")
local Hold = require("lock.lib.hold")
local Turns = require("lock.lib.turns")

local lock, holds_max = KEYS.lock, 100
local ended, ended_mode, changed = 0, nil, {}

for at = FIRST.owner, math.min(#ARGV, FIRST.owner + 2 * holds_max - 1), 2 do
  local owner, token = ARGV[at], ARGV[at + 1]
  local own = Hold.find(lock, owner)
  if own and Hold.has_token(own, token) then
    ChangeHold.remove(lock, owner, own)
    Events.record(KEYS.lock_events, "released", lock.hold, owner, own.token, own.mode, "reason", ARGV.reason)
    ended, ended_mode = ended + 1, own.mode
    if own.token ~= token then
      changed[#changed + 1], changed[#changed + 2] = owner, own.token
    end
  end
end
if ended > 0 then
  Turns.pass_on(lock, ended_mode, ARGV.fence, ARGV.wake_channel)
end
return { OK, ended, unpack(changed) }
