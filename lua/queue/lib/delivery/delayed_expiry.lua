-- The rules for a message that expires while it is delayed: before its first delivery, or in a back-off, a sleep or a wait.
local Ending = require("queue.lib.delivery.ending")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local DelayedExpiry = {}

-- Keeps the topic for an hour if this delayed message expired before it was first due, so that status and metrics show the loss.
-- Otherwise an empty topic without settings would be deleted, together with its count of expired messages. A dummy member of
-- `seen` prevents that deletion.
function DelayedExpiry.keep_topic_if_expired_early(queue, id)
  local member, kept_ms = "", 3600000
  local due_at = tonumber(redis.call("ZSCORE", queue.delayed, id))
  local is_in_first_delay = due_at and redis.call("HEXISTS", queue.messages, Record.delivery_field .. id) == 0
  if not is_in_first_delay then
    return
  end
  local expires_at = tonumber(redis.call("ZSCORE", queue.expiring, id))
  if expires_at and expires_at <= due_at then
    redis.call("ZADD", queue.seen, "GT", math.floor(expires_at) + kept_ms, member)
  end
end

-- Makes a job a dead letter if the queue's retention has ended during its back-off, sleep or wait. Returns whether it did.
-- Unlike Ending.is_cut_short, this also covers a message that its consumer has postponed without using an attempt.
function DelayedExpiry.bury_if_cut_short(queue, id)
  local due_at = queue.config.retention_ms and tonumber(redis.call("ZSCORE", queue.delayed, id))
  if not due_at then
    return false
  end
  local delivered, claim = unpack(redis.call("HMGET", queue.messages, Record.delivery_field .. id, Record.reason_field .. id))
  if not delivered or claim then
    return false
  end
  local record = ReadBudget.read_record(queue, id)
  local _, expires_at, key = Record.attributes_of(record)
  if due_at < expires_at or not Ending.expires_by_retention(queue, Record.published_ms(record), expires_at) then
    return false
  end
  redis.call("ZREM", queue.delayed, id)
  Ending.bury(queue, id, "retention", Record.holds_key_slot(delivered) and key or "")
  return true
end

return DelayedExpiry
