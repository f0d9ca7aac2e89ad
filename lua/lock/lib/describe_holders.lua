-- Describes the current holders of a lock, for refusals and inspections.
-- Replies:
--   LOCK_HELD number mode:text limit count waiting holders[owner:text token:digits expires_in_ms about:bytes]: the request's lock
--     with this number, from 1, is held or waited for. mode is empty if it is only waited for. limit is a semaphore's limit, else
--     0. count and waiting are the numbers of holders and waiting requests. The list ends after 100 holders, or 16 KB of owners
--     and metadata. For a semaphore it begins with the lease that ends first
local Limits = require("limits")
local Hold = require("lock.lib.hold")
local Lease = require("lock.lib.lease")

local DescribeHolders = {}

local refusal_bytes_max = 16384

-- Converts a hold's record (see lock/lib/hold) to the value `about` of a reply: "<holds> <permits> <hold_left_ms> <metadata>". A
-- number that does not apply is 0. The text is empty if the hold has no details.
local function describe_record(record, now_ms)
  local _, _, details = Hold.parse_record(record)
  if not details then
    return ""
  end
  local numbers = { details.holds, details.permits, Lease.hold_left_reply(details, now_ms) }
  return table.concat(numbers, " ") .. " " .. details.metadata
end

-- Returns mode, limit and count as in LOCK_HELD, and a flat list with four values for each holder. The list ends once the owners
-- and descriptions reach `bytes_max`. It begins with the lease that ends last, because the lock is free then. The refusal of a
-- semaphore begins with the lease that ends first, because a permit is free then.
function DescribeHolders.list(lock, now_ms, bytes_max, is_refusal)
  local hold = redis.call("GET", lock.hold)
  if not hold then
    return "", 0, 0, {}
  end
  local mode, token, limit, owner, has_details = Hold.parse(hold)
  if mode == "exclusive" then
    local record = has_details and redis.call("HGET", lock.reader_holds, owner) or ""
    return mode, 0, 1, { owner, token, redis.call("PTTL", lock.hold), describe_record(record, now_ms) }
  end
  local live, shown, bytes = "(" .. now_ms, {}, 0
  local count = redis.call("ZCOUNT", lock.readers, live, "+inf")
  -- Each owner takes at least one byte, so no more than bytes_max holders can fit.
  local most = math.min(Limits.lock_holders_shown_max, bytes_max)
  local command, from, to = "ZREVRANGEBYSCORE", "+inf", live
  if is_refusal and mode == "semaphore" then
    command, from, to = "ZRANGEBYSCORE", live, "+inf"
  end
  local found = redis.call(command, lock.readers, from, to, "WITHSCORES", "LIMIT", 0, most)
  for at = 1, #found, 2 do
    local holder, ends_at = found[at], found[at + 1]
    local record = redis.call("HGET", lock.reader_holds, holder) or Hold.evicted_record
    local about = describe_record(record, now_ms)
    shown[#shown + 1] = holder
    shown[#shown + 1] = string.match(record, Hold.record_token_pattern)
    shown[#shown + 1] = ends_at - now_ms
    shown[#shown + 1] = about
    bytes = bytes + #holder + #about
    if bytes >= bytes_max then
      break
    end
  end
  return count > 0 and mode or "", count > 0 and tonumber(limit) or 0, count, shown
end

-- Builds the reply LOCK_HELD. `number` is the position of the lock in the request, from 1.
function DescribeHolders.refusal(lock, number, now_ms)
  local mode, limit, count, holders = DescribeHolders.list(lock, now_ms, refusal_bytes_max, true)
  return { LOCK_HELD, number, mode, limit, count, redis.call("ZCARD", lock.waiters), unpack(holders) }
end

-- A much cheaper DescribeHolders.refusal for the first lock of a request. `stored` is the value of its Redis key `hold`. Returns
-- nothing unless that is a plain hold, which is exclusive and has no details.
function DescribeHolders.refusal_if_plain(stored, hold, waiters)
  local token, owner = string.match(stored, Hold.plain_holder_pattern)
  if token then
    return { LOCK_HELD, 1, "exclusive", 0, 1, redis.call("ZCARD", waiters), owner, token, redis.call("PTTL", hold), "" }
  end
end

return DescribeHolders
