--- queue.kick: make dead letters or delayed messages ready.
-- Promises: a dead letter starts again with no deliveries and no expiry; a delayed message keeps its number of deliveries.
--   Messages with an ordering key go to the end of the key's queue. A dead letter that is being moved to another topic stays.
-- KEYS: fence outcome queue
-- ARGV:
--   state: dead or delayed
--   max: maximum number of messages, taken from the first in this state, at most 1000; used when no ids are given
--   leaves_sent?: 1 = dead letters that another topic sent here stay, empty = they become ready here
--   offset=0: with max, the number of messages to skip
--   id?+: of a message, empty = use max
-- Replies:
--   OK kicked left unexamined? skipped?: number of messages that became ready, and number left in the state. If the call stopped
--     at the read budget: how many of the chosen messages it did not reach, and how many of the others stayed in their state
-- Complexity: O(n log m) with n messages, at most 1000, and m in the state
--- @use lib/idempotency, limits, queue/lib/message, queue/lib/queue, queue/lib/read_budget, queue/lib/record
--- @use queue/lib/waiting_consumers
local queue, early_reply = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local messages, are_dead = queue.messages, ARGV.state == "dead"
local from = are_dead and queue.dead or queue.delayed

local function chosen()
  if (ARGV[FIRST.id] or "") ~= "" then
    return { unpack(ARGV, FIRST.id, math.min(#ARGV, FIRST.id + queue_move_max - 1)) }
  end
  return redis.call("ZRANGE", from, ARGV.offset, ARGV.offset + math.min(tonumber(ARGV.max), queue_move_max) - 1)
end

-- Returns whether the message has left its state.
local function kick(id)
  local delivered, reason = unpack(redis.call("HMGET", messages, delivery_field .. id, reason_field .. id))
  -- A delayed message that is claimed becomes ready by itself.
  local is_claimed = are_dead and is_being_moved(queue, reason) or not are_dead and reason
  if is_claimed or not redis.call("ZSCORE", from, id) then
    return false
  end
  local record = read_record(queue, id)
  if are_dead and ARGV.leaves_sent == "1" and was_sent_here(record) then
    return false
  end
  redis.call("ZREM", from, id)
  local priority, expires_at, key = attributes_of(record)
  if are_dead then
    redis.call("HDEL", messages, delivery_field .. id, reason_field .. id, traceback_field .. id, progress_field .. id)
    if expires_at > 0 then
      redis.call("HSET", messages, id, without_expiry(record))
    end
  elseif delivered then
    key = ""
  end
  if acquire_key_slot(queue, id, key) then
    make_ready_from_now(queue, id, priority)
  end
  return true
end

local ids, examined, kicked = chosen(), 0, 0
while examined < #ids and has_read_budget(queue) do
  examined = examined + 1
  kicked = kicked + (kick(ids[examined]) and 1 or 0)
end
wake_consumers(queue)
local reply = { OK, kicked, redis.call("ZCARD", from) }
if examined < #ids then
  reply[4], reply[5] = #ids - examined, examined - kicked
end
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
