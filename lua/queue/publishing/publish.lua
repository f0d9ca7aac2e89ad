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

-- The script tries three paths in order: PlainPublish.one, PlainPublish.several, and PublishMessages, which has the rules for all
-- messages and topics. The first two are for "plain" messages, without options or a delay, in a topic without settings.
--
-- A topic that has subscriptions is refused with TOPIC_SUBSCRIBED, and the node then calls queue.fan_out.
local Clock = require("lib.clock")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local MessageList = require("queue.lib.publishing.message_list")
local PlainPublish = require("queue.lib.publishing.plain_publish")
local PublishMessages = require("queue.lib.publishing.publish_messages")
local Queue = require("queue.lib.storage.queue")

local installed, packed_settings = redis.call("GET", KEYS.fence), redis.call("GET", KEYS.settings)
if installed ~= ARGV.fence then
  return Fence.refusal(installed, ARGV.fence)
end
-- The three kinds of topic without settings (see queue/lib/storage/queue). A new topic must be added to the partition's index,
-- and a special one may have waiting consumers to wake.
local is_new_topic = not packed_settings
local is_plain_topic = packed_settings == Queue.plain_marker
local is_special_without_settings = packed_settings == Queue.special_marker
-- The Redis key `flow` comes only with all others of the group `queue`, and `shared` only for a subscription.
local has_all_keys, is_subscription = KEYS.flow ~= nil, KEYS.shared ~= nil
if is_subscription or not is_plain_topic then
  local refusal = Queue.refuse_keys(packed_settings, has_all_keys, is_subscription)
  if refusal then
    return refusal
  elseif not has_all_keys then
    return { TOPIC_KEYS_WANTED, Queue.for_this_call } -- indexing a new topic needs KEYS.due
  end
end
if ARGV.fingerprint ~= "" then
  local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
  if early_reply then
    return early_reply
  end
end
local now_digits, reserves = Clock.now_digits(), ARGV.reserves == "1"

-- The fast paths. Each returns nothing if the publish needs the general path.
local may_be_plain = ARGV.options == "" and (is_new_topic or is_plain_topic or is_special_without_settings)
if may_be_plain and ARGV.batch == "" and ARGV.delay_ms == "0" then
  if is_new_topic then
    Queue.index_by_keys(KEYS.settings, KEYS.due, KEYS.ready)
  end
  local stored = PlainPublish.one(KEYS.messages, KEYS.ready, ARGV.id, ARGV.data, now_digits, reserves)
  if stored then
    if is_special_without_settings then
      WaitingConsumers.wake(Queue.with_settings(KEYS.queue, packed_settings, now_digits + 0))
    end
    if ARGV.fingerprint ~= "" then
      Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, stored)
    end
    return stored -- a bare number is short for { OK, stored }
  end
end
local messages = ARGV.batch ~= "" and cmsgpack.unpack(ARGV.batch) or { ARGV.id, ARGV.delay_ms, ARGV.data }
if may_be_plain and not MessageList.has_delay(messages) then
  local reply = PlainPublish.several(KEYS.messages, KEYS.ready, messages, now_digits, reserves)
  if reply then
    if is_new_topic then
      Queue.index_by_keys(KEYS.settings, KEYS.due, KEYS.ready)
    elseif is_special_without_settings then
      WaitingConsumers.wake(Queue.with_settings(KEYS.queue, packed_settings, now_digits + 0))
    end
    return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
  end
end

-- The general path.
if not has_all_keys then
  return { TOPIC_KEYS_WANTED, Queue.for_this_call }
end
local queue = Queue.with_settings(KEYS.queue, packed_settings, now_digits + 0)
queue.now_digits, queue.reserves = now_digits, reserves
local refusal, excess, present = PublishMessages.check(queue, messages, ARGV.options)
if refusal then
  return refusal
end
local reply = PublishMessages.store(queue, messages, ARGV.options, excess, present)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
