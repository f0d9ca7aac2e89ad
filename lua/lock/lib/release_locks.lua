-- The general path of lock.release: all modes and options, several locks, waiting requests and events. lock/lib/hold describes the
-- tables `lock` and `own`.
--
-- `request` has the script's arguments owner, tokens and fingerprint. Its `is_whole` ends re-entrant holds completely.
local Memory = require("lib.memory")
local Hold = require("lock.lib.hold")
local MultiLock = require("lock.lib.multi_lock")
local ReleaseHold = require("lock.lib.release_hold")
local ReleaseReply = require("lock.lib.release_reply")

local ReleaseLocks = {}

-- Releases the owner's hold on each lock. Returns the reply, and whether it has released any.
function ReleaseLocks.each(locks, request, fence, wake_channel, events)
  Memory.ignore_maxmemory(locks[1].tokens)
  local tokens = MultiLock.tokens_from(request.tokens)
  local first_token, first_exits = ReleaseReply.no_token, ReleaseReply.no_exit
  local endings = {}
  local has_released = false
  for number, lock in ipairs(locks) do
    local code, holds, long_token, released =
      ReleaseHold.release(lock, request.owner, tokens[number], request.is_whole, fence, wake_channel, events, request.fingerprint)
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
  return ReleaseReply.of_first_call(first_token, first_exits, unpack(endings)), has_released
end

-- Returns the reply if the request is a retry whose outcome Redis has lost, and nothing otherwise. Such a retry must not decrement
-- a re-entrant hold twice. A hold that was restored after the loss still has the fingerprint of its last release request.
function ReleaseLocks.find_retry(lock, request)
  local own = request.fingerprint ~= "" and Hold.find(lock, request.owner)
  if own and own.last_release == request.fingerprint then -- rare
    return ReleaseReply.of_retry(OK, own.details.holds, "")
  end
end

return ReleaseLocks
