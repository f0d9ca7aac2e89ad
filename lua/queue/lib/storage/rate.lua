-- Enforces the settings that limit how fast a queue delivers. Their state is in the hash `flow`:
--   rate_per_s  a token bucket for the queue. The field `rate_used` has the time up to which its tokens are spent
--   rate        a sliding window of `per_ms` for the queue (see lib/sliding_window). The field `rate_log` logs its deliveries
--   key_rate    such a window for each ordering key. A message over this limit is held back, which means that it is delayed so
--               that messages with other ordering keys can pass it. An ordering key may have a limit of its own (see
--               queue/lib/storage/key_limits). The messages of a paused ordering key are held back in the same way
local SlidingWindow = require("lib.sliding_window")
local Limits = require("limits")
local Due = require("queue.lib.storage.due")
local KeyLimits = require("queue.lib.storage.key_limits")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")

local Rate = {}

-- The prefixes of the two fields that each ordering key has: its log of deliveries, and the due time of the message that was held
-- back last. The log's field name is also a member of the sorted set `seen`, whose score says when both fields expire.
local key_log_field, key_held_field = "\1", "\2"
-- The field with the time by which all messages that key_rate holds back are due.
local held_until_field = "held_until"

-- The longest time for which a message is held back at once, so that a changed rate soon applies to it.
local held_ms_max = 60000

-- Returns the time up to which the bucket's tokens are spent, and the milliseconds that one delivery spends. The bucket holds the
-- tokens of one second, or one token if that is more.
local function bucket_used(queue)
  local used = tonumber(redis.call("HGET", queue.flow, "rate_used") or 0)
  local each_ms = 1000 / queue.config.rate_per_s
  return math.max(used, queue.now_ms - math.max(1000, each_ms)), each_ms
end

local function recent_deliveries(queue, field)
  return SlidingWindow.open(redis.call("HGET", queue.flow, field), queue.now_ms, queue.config.per_ms or Limits.per_ms_default)
end

-- Returns how many deliveries `rate` and `rate_per_s` permit now, and when they permit the next one.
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

-- Returns whether `key_rate` has held back a message until after `at_ms`. That message may have been removed since.
function Rate.holds_back_after(flow, at_ms)
  return tonumber(redis.call("HGET", flow, held_until_field) or 0) > at_ms
end

-- Delays a message whose ordering key is over its rate or paused, and returns when it is due. The message is stored as claimed (see
-- queue.claim), because a claimed message keeps its slot of the ordering key and returns to the head of the queue.
--
-- Each further message of the ordering key is due a fraction of a millisecond earlier. They are therefore pushed to the head in
-- reverse, which restores their original order.
local function hold_back(queue, id, key, until_ms)
  local returns_at = tonumber(redis.call("HGET", queue.flow, key_held_field .. key) or 0)
  if returns_at <= queue.now_ms then
    -- No other message with this ordering key is held back.
    returns_at = math.min(until_ms, queue.now_ms + held_ms_max)
  end
  local due_at = returns_at - 1 / Scores.due_positions_per_ms
  redis.call("HSET", queue.flow, key_held_field .. key, due_at)
  redis.call("HSET", queue.messages, Record.reason_field .. id, Record.with_claim("", math.ceil(due_at)))
  redis.call("ZADD", queue.delayed, due_at, id)
  Due.process_by(queue, math.ceil(due_at))
  return math.ceil(due_at)
end

-- Holds back a message of a paused ordering key. Rate.holds_back_after ignores it, because a burst worker must not wait for it.
function Rate.hold_back_paused(queue, id, key, paused_until)
  local due_at = hold_back(queue, id, key, paused_until)
  redis.call("ZADD", queue.seen, "GT", due_at, key_log_field .. key)
end

-- Applies the pause and the `key_rate` of its ordering key to a message that is about to be delivered. If they forbid that, holds
-- the message back and returns true. Otherwise counts the delivery and returns false.
function Rate.hold_back_or_count(queue, id, key)
  local limit, paused_until = KeyLimits.rate_and_pause(queue, key)
  if paused_until and paused_until > queue.now_ms then
    Rate.hold_back_paused(queue, id, key, paused_until)
    return true
  elseif not limit then
    return false
  end
  local field = key_log_field .. key
  local window = recent_deliveries(queue, field)
  local room, next_at = SlidingWindow.room(window, limit, 1)
  if room == 0 then
    local due_at = hold_back(queue, id, key, next_at)
    if not Rate.holds_back_after(queue.flow, due_at - 1) then
      redis.call("HSET", queue.flow, held_until_field, due_at)
    end
    return true
  end
  local log, expires_at = SlidingWindow.admit(window, 1)
  redis.call("HSET", queue.flow, field, log)
  redis.call("ZADD", queue.seen, expires_at, field)
  Due.process_by(queue, expires_at)
  return false
end

-- Makes the held-back messages of an ordering key due now, so that a raised rate or a shortened pause applies to them. It examines
-- at most `steps_left` delayed messages, and returns how many steps remain. If these do not suffice, all the messages keep their
-- time and their order.
function Rate.end_hold(queue, key, steps_left)
  local first_due_at = redis.call("HGET", queue.flow, key_held_field .. key)
  local returns_at = math.ceil(tonumber(first_due_at or 0))
  if returns_at <= queue.now_ms or steps_left == 0 then
    return steps_left
  end
  local found =
    redis.call("ZRANGEBYSCORE", queue.delayed, first_due_at, "(" .. returns_at, "WITHSCORES", "LIMIT", 0, steps_left + 1)
  if #found / 2 > steps_left then
    return 0
  end
  local held = {}
  for at = 1, #found, 2 do
    local id = found[at]
    if not ReadBudget.has_room(queue) then
      return 0
    end
    local is_held_back = redis.call("HGET", queue.messages, Record.reason_field .. id) == Record.with_claim("", returns_at)
    if is_held_back and select(3, Record.attributes_of(ReadBudget.read_record(queue, id))) == key then
      held[#held + 1] = id
    end
  end
  for _, id in ipairs(held) do
    local score = tonumber(redis.call("ZSCORE", queue.delayed, id))
    -- The sum of two times would lose the last bit of the fraction, and with it the order.
    redis.call("ZADD", queue.delayed, string.format("%.17g", score - (returns_at - queue.now_ms)), id)
  end
  redis.call("HDEL", queue.flow, key_held_field .. key)
  return steps_left - #found / 2
end

-- Deletes the rate state of ordering keys whose logs have expired. `members` are those that the caller has removed from `seen`.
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
