--- queue.publish: add messages to a topic.
-- Promises: either all messages are stored, in the order given, or none. A message is not stored if its id is still in the
--   topic or was published within its dedup_ms. One waiting consumer is woken for each message.
-- KEYS: fence settings messages ready outcome? queue
-- ARGV:
--   id?: id of a message
--   data?: its payload, opaque bytes
--   delay_ms=0: delay before it can be delivered, ms. A negative value is the delivery time in ms since 1970, negated
--   batch?: packed list with the id, delay_ms and data of several messages. It replaces the three arguments above
--   options?: packed list with the options of each message: nil, or priority, ttl_ms, key, headers and optionally
--     keep_finished_ms; empty = no message has options
--   reserves?: 1 = messages in a backlog reserve the memory that they need to end (see queue/lib/storage/memory_reserve)
-- Replies:
--   OK stored[]: for each message, 1 if it was stored. Otherwise its id is a duplicate: -1 if the earlier message is a dead
--     letter, -2 if it is kept as finished, and 0 in any other case
--   TOPIC_FULL (from queue/lib/publishing/store): refused: the messages would exceed the queue's max_length
-- Complexity: O(n) with n messages, at most 1000; O(log m) each with m messages that are delayed or have attributes

-- The script tries three paths in order: a fast path for one plain message, a fast path for several, and the general path. A
-- message is plain if it has no options and no delay. Both fast paths also need a topic with no configured settings.
--
-- A topic that has subscriptions is refused with TOPIC_SUBSCRIBED, and the node then calls queue.fan_out.
local Clock = require("lib.clock")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local FanOut = require("queue.lib.publishing.fan_out")
local MessageList = require("queue.lib.publishing.message_list")
local Options = require("queue.lib.publishing.options")
local Store = require("queue.lib.publishing.store")
local MemoryReserve = require("queue.lib.storage.memory_reserve")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local fence, packed_settings = redis.call("GET", KEYS.fence), redis.call("GET", KEYS.settings)
if fence ~= ARGV.fence then
  return Fence.refusal(fence, ARGV.fence)
end

-- A topic with no configured settings is in one of three states, which the value of the Redis key `settings` shows:
-- * A new topic has no such key. Its first publish must register it in `due`, the partition's index of topics (see Queue.list).
-- * A plain list is registered, and has had neither messages with options nor waiting consumers.
-- * A topic with empty settings may also have messages with options, and waiting consumers that a publish must wake.
local is_new_topic = not packed_settings
local is_plain_list = packed_settings == Queue.plain_list_settings
local has_empty_settings = packed_settings == Queue.empty_settings

-- Only a plain list can do without the last Redis keys, such as KEYS.flow. KEYS.shared is sent only for a subscription.
if not is_plain_list or KEYS.shared then
  local refusal = Queue.refuse_keys(packed_settings, KEYS.flow, KEYS.shared)
  if refusal then
    return refusal
  end
  -- Queue.refuse_keys lets a new topic pass, but this one call needs KEYS.due to register it.
  if not KEYS.flow then
    return { TOPIC_KEYS_WANTED, Queue.for_this_call }
  end
end
if ARGV.fingerprint ~= "" then
  local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
  if early_reply then
    return early_reply
  end
end
local now_ms = Clock.now_digits()

-- The first fast path stores one plain message, which is the most common request. It comes before the functions that the other
-- paths need, because defining those costs more than this whole path.
local is_plain = ARGV.options == "" and (is_new_topic or is_plain_list or has_empty_settings)
if is_plain and ARGV.batch == "" and ARGV.delay_ms == "0" then
  if is_new_topic then
    Queue.list_plainly(KEYS.settings, KEYS.due, KEYS.ready)
  end
  local stored = redis.call("HSETNX", KEYS.messages, ARGV.id, Record.plain(now_ms, ARGV.data))
  if stored == 1 then
    local ready_length = redis.call("RPUSH", KEYS.ready, ARGV.id)
    if ready_length > MemoryReserve.backlog_min and ARGV.reserves == "1" then
      MemoryReserve.reserve(KEYS.messages, ARGV.id)
    end
  end
  -- A duplicate that may be a dead letter falls through to the general path, which has the Redis keys to check that.
  if stored == 1 or not Message.may_be_dead(KEYS.messages, ARGV.id) then
    if has_empty_settings then
      WaitingConsumers.wake(Queue.with_settings(KEYS.queue, packed_settings, now_ms + 0))
    end
    if ARGV.fingerprint ~= "" then
      Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, stored })
    end
    return stored -- a bare number is short for { OK, stored }
  end
end

-- The second fast path stores any number of plain messages. If one of their ids is taken, it stores nothing, and the general
-- path handles them all.
local messages = ARGV.batch ~= "" and cmsgpack.unpack(ARGV.batch) or { ARGV.id, ARGV.delay_ms, ARGV.data }
for at = MessageList.delay_at, #messages, MessageList.stride do
  is_plain = is_plain and messages[at] == "0"
end
if is_plain then
  local are_stored = Store.plainly(KEYS.messages, KEYS.ready, now_ms, messages, 1, MessageList.stride, ARGV.reserves == "1")
  if are_stored then
    local reply = { OK }
    for number = 1, #messages / MessageList.stride do
      reply[number + 1] = 1
    end
    if is_new_topic then
      Queue.list_plainly(KEYS.settings, KEYS.due, KEYS.ready)
    elseif has_empty_settings then
      WaitingConsumers.wake(Queue.with_settings(KEYS.queue, packed_settings, now_ms + 0))
    end
    return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
  end
end

-- The general path needs all Redis keys of the queue. If KEYS.flow is missing, the caller has sent only the first few.
if not KEYS.flow then
  return { TOPIC_KEYS_WANTED, Queue.for_this_call }
end
local queue = Queue.with_settings(KEYS.queue, packed_settings, now_ms + 0)
local present = {} -- the ids that Store.admit finds in the topic
queue.now_digits = now_ms
queue.reserves = ARGV.reserves == "1"
if queue.config.subscriptions then
  return FanOut.refuse_subscribed(queue.config)
end
local count = #messages / MessageList.stride
local function id_of(number)
  return messages[MessageList.stride * (number - 1) + MessageList.id_at]
end
-- `excess` is the number of old messages that must be dropped to make room, under overflow = drop_oldest.
local refusal, excess = Store.admit(queue, count, id_of, present)
if refusal then
  return refusal
end
-- Register the topic in the partition's index of topics, if it is new.
Queue.list(queue)
if ARGV.options ~= "" then
  Queue.mark_special(queue) -- the topic is no longer a plain list
end
if excess > 0 then
  Store.drop_oldest(queue, excess)
end
local reply = { OK }
local options = Options.decode(ARGV.options)
for number = 1, count do
  local at = MessageList.stride * (number - 1) + MessageList.id_at
  local id, delay_ms, data = messages[at], messages[at + 1], messages[at + 2]
  local message_options = Options.named(options[number])
  local is_stored = not present[id] and Store.message(queue, id, delay_ms, data, message_options, at) == 1
  reply[number + 1] = is_stored and 1 or Message.present_as(KEYS.messages, KEYS.delayed, id)
end
WaitingConsumers.wake(queue)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
