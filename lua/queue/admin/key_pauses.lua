--- queue.key_pauses: read when the pauses of the given ordering keys end.
-- Promises: changes nothing. Keys that are not paused are left out.
-- KEYS: fence flow
-- ARGV:
--   ordering_keys: packed list of the keys, as on a page of queue.key_limits
-- Replies:
--   OK now_ms pauses[key:text until_ms]: now_ms is Redis time. until_ms is 0 if the pause lasts until the key is resumed
-- Complexity: O(n) with n keys, about 1000 at most
-- Retry: read-only
local Clock = require("lib.clock")
local KeyLimits = require("queue.lib.storage.key_limits")

local now_ms = Clock.now_ms()
local reply = { OK, now_ms }
for _, key in ipairs(cmsgpack.unpack(ARGV.ordering_keys)) do
  local _, _, paused_until = KeyLimits.read({ flow = KEYS.flow }, key)
  if paused_until and paused_until > now_ms then
    reply[#reply + 1] = key
    reply[#reply + 1] = paused_until == KeyLimits.until_resumed and 0 or paused_until
  end
end
return reply
