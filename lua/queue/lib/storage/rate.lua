-- Limits on how fast a queue delivers. Their state is in the hash `flow`.
--
-- `rate_per_s` is a token bucket: the field `rate_used` has the time up to which it is used up.
-- `rate` and `key_rate` are sliding windows of `per_ms` (see lib/sliding_window). The log of the recent deliveries is in the field
-- `rate_log`, or in key_log_field .. ordering key.
local SlidingWindow = require("lib.sliding_window")
local Limits = require("limits")
local Due = require("queue.lib.storage.due")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")

local Rate = {}

-- Prefixes of an ordering key's two fields: its delivery log, and the due time of its latest held message. The log's field name is
-- also a member of `seen`, whose score says when both fields are removed.
local key_log_field, key_held_field = "\1", "\2"
-- When the last of the held messages of all keys returns.
local held_until_field = "held_until"

-- A message is held back for this long at a time, so that a change of the rate reaches it.
local held_ms_max = 60000

-- The time up to which the bucket is used up, and how much of that time one delivery uses. It holds one second's worth,
-- and at least one.
local function bucket_used(queue)
  local used = tonumber(redis.call("HGET", queue.flow, "rate_used") or 0)
  local each_ms = 1000 / queue.config.rate_per_s
  return math.max(used, queue.now_ms - math.max(1000, each_ms)), each_ms
end

local function recent_deliveries(queue, field)
  return SlidingWindow.open(redis.call("HGET", queue.flow, field), queue.now_ms, queue.config.per_ms or Limits.per_ms_default)
end

-- How many deliveries the rates of the whole queue permit now, and when they permit the next one.
function Rate.room(queue)
  local room, next_at = math.huge, queue.now_ms
  if queue.config.rate then
    room, next_at = SlidingWindow.room(recent_deliveries(queue, "rate_log"), queue.config.rate, 1)
  end
  if queue.config.rate_per_s then
    local used, each_ms = bucket_used(queue)
    room = math.min(room, math.floor((queue.now_ms - used) / each_ms + 0.000001))
    next_at = math.max(next_at, math.ceil(used + each_ms))
  end
  return math.max(room, 0), next_at
end

function Rate.use(queue, count)
  if queue.config.rate then
    redis.call("HSET", queue.flow, "rate_log", (SlidingWindow.admit(recent_deliveries(queue, "rate_log"), count)))
  end
  if queue.config.rate_per_s then
    local used, each_ms = bucket_used(queue)
    redis.call("HSET", queue.flow, "rate_used", string.format("%.3f", used + count * each_ms))
  end
end

-- Whether `key_rate` has held a message back beyond this time. That message may have been removed since.
function Rate.holds_back_after(flow, at_ms)
  return tonumber(redis.call("HGET", flow, held_until_field) or 0) > at_ms
end

-- Delays a message with a claim (see queue.claim), so that it keeps its key slot and returns to the head. Those of one key return
-- together, the last one first, which restores their order.
local function hold_back(queue, id, key, until_ms)
  local returns_at = tonumber(redis.call("HGET", queue.flow, key_held_field .. key) or 0)
  if returns_at <= queue.now_ms then
    -- No other message of the key is held back.
    returns_at = math.min(until_ms, queue.now_ms + held_ms_max)
  end
  local due_at = returns_at - 1 / Scores.due_positions_per_ms
  redis.call("HSET", queue.flow, key_held_field .. key, due_at)
  if not Rate.holds_back_after(queue.flow, due_at) then
    redis.call("HSET", queue.flow, held_until_field, math.ceil(due_at))
  end
  redis.call("HSET", queue.messages, Record.reason_field .. id, Record.with_claim("", math.ceil(due_at)))
  redis.call("ZADD", queue.delayed, due_at, id)
  Due.wake_owner_by(queue, math.ceil(due_at))
end

-- Holds a message back if the rate of its ordering key permits no delivery now, and returns true. Otherwise counts its delivery.
function Rate.hold_back_or_count(queue, id, key)
  local field = key_log_field .. key
  local window = recent_deliveries(queue, field)
  local room, next_at = SlidingWindow.room(window, queue.config.key_rate, 1)
  if room == 0 then
    hold_back(queue, id, key, next_at)
    return true
  end
  local log, expires_at = SlidingWindow.admit(window, 1)
  redis.call("HSET", queue.flow, field, log)
  redis.call("ZADD", queue.seen, expires_at, field)
  Due.wake_owner_by(queue, expires_at)
  return false
end

-- Deletes the rate state of ordering keys whose logs have expired. `members`: what the caller has removed from `seen`.
function Rate.delete_key_logs(queue, members)
  for _, member in ipairs(members) do
    if string.sub(member, 1, 1) == key_log_field then
      redis.call("HDEL", queue.flow, member, key_held_field .. string.sub(member, 2))
    end
  end
  if not Rate.holds_back_after(queue.flow, queue.now_ms) then
    redis.call("HDEL", queue.flow, held_until_field)
  end
end

return Rate
