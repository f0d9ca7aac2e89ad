--- queue.publish: add messages to a topic.
-- Promises: either all messages are stored, in the order given, or none. A message is not stored if its id is still in the
--   topic or was published within its dedup_ms. One waiting consumer is woken for each message.
-- KEYS: fence settings messages ready outcome? queue
-- ARGV:
--   id?: id of a message
--   data?: its payload, opaque bytes
--   delay_ms=0: how long it stays invisible first, ms; if negative, until which time since 1970
--   batch?: id, delay_ms and data of each of several messages, packed, instead of the three above
--   options?: for each message nil or priority, ttl_ms, key, headers and, if it has one, keep_finished_ms, packed; empty =
--     no message has any
--   reserves?: 1 = messages of a backlog reserve memory for their end (see queue/lib/storage/memory_reserve), empty = they do not
-- Replies:
--   OK stored[]: for each message 1; 0 when its id is in the topic already; -1 when the message with that id is a dead letter;
--     -2 when it is kept as finished
-- Complexity: O(n) with n messages, at most 1000; O(log m) each with m messages that are delayed or have attributes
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
-- The settings are false for a new topic, and "" for one that is a plain list. Only a subscription has the key `shared`.
if packed_settings ~= "" or KEYS.shared then
  local refusal = Queue.refuse_keys(packed_settings, KEYS.flow, KEYS.shared)
  if refusal then
    return refusal
  end
  -- Only the first message of a topic comes here without settings: the topic is listed then, which needs another key.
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

-- The fast path for the most common request: one message without attributes or delay, for a topic without settings. It comes
-- before the functions that the other cases need, because creating those costs more than the whole fast path.
local has_empty_settings = packed_settings == Queue.empty_settings
local is_plain = ARGV.options == "" and (not packed_settings or packed_settings == "" or has_empty_settings)
if is_plain and ARGV.batch == "" and ARGV.delay_ms == "0" then
  if not packed_settings then
    Queue.list_plainly(KEYS.settings, KEYS.due, KEYS.ready)
  end
  local stored = redis.call("HSETNX", KEYS.messages, ARGV.id, Record.plain(now_ms, ARGV.data))
  if stored == 1 then
    local ready_length = redis.call("RPUSH", KEYS.ready, ARGV.id)
    if ready_length > MemoryReserve.backlog_min and ARGV.reserves == "1" then
      MemoryReserve.reserve(KEYS.messages, ARGV.id)
    end
  end
  -- A duplicate that may be a dead letter takes the slow path, which has the keys to check that.
  if stored == 1 or not Message.may_be_dead(KEYS.messages, ARGV.id) then
    if has_empty_settings then
      WaitingConsumers.wake(Queue.with_settings(KEYS.queue, packed_settings, now_ms + 0))
    end
    if ARGV.fingerprint ~= "" then
      Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, stored })
    end
    return stored
  end
end

-- The second fast path: any number of such messages. If one of their ids is taken, it leaves all to the general path.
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
    if not packed_settings then
      Queue.list_plainly(KEYS.settings, KEYS.due, KEYS.ready)
    elseif has_empty_settings then
      WaitingConsumers.wake(Queue.with_settings(KEYS.queue, packed_settings, now_ms + 0))
    end
    return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
  end
end

-- The general path needs all keys of the queue. A call with only the common keys lacks `flow`.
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
local refusal, excess = Store.admit(queue, count, id_of, present)
if refusal then
  return refusal
end
Queue.list(queue)
if ARGV.options ~= "" then
  Queue.mark_special(queue)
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
