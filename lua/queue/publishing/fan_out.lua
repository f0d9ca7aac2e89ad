--- queue.fan_out: publish messages to every subscription of a topic, or to the topic itself if it has none.
-- Promises: either all messages are stored for all subscriptions, in the order given, or none is stored. If a subscription
--   still has a message with the same id, it does not get a second one. Payloads are stored once. Waiting consumers of each
--   subscription are woken. A temporary subscription that is full or paused misses the messages, and refuses nothing.
-- KEYS: fence topic_settings shared due sessions outcome? part+
-- ARGV:
--   id?: id of a message
--   data?: its payload, opaque bytes
--   delay_ms=0: delay before it can be delivered, ms. A negative value is the delivery time in ms since 1970, negated
--   batch?: packed list with the id, delay_ms and data of several messages. It replaces the three arguments above
--   options?: as in queue.publish
--   is_fresh?: 1 = the caller read the subscriptions after the publish began, so newer and removed ones are skipped;
--     empty = the caller must name exactly the current subscriptions
--   reserves?: 1 = reserve memory for the messages, as in queue.publish
--   lender?: id of a job that waits for the publisher, and lends it room in a full topic (see queue/lib/publishing/lent_room)
-- Replies:
--   OK stored[]: for each message, 1 if any queue stored it. Otherwise its id is a duplicate, and the value is as in
--     queue.publish
--   TOPIC_FULL (from queue/lib/publishing/store): refused: the messages would exceed the queue's max_length
-- Complexity: O(n s log m) with n messages, s subscriptions, and m messages of one; n s is at most 16000, and 2000 if s > 16

-- `part+` in the header stands for the Redis keys of each receiving queue: the subscriptions that the node knows, or else the
-- topic's own queue. If the node's list is out of date, the reply TOPIC_SUBSCRIBED gives it the current one.
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local EarlyExpiry = require("queue.lib.publishing.early_expiry")
local FanOut = require("queue.lib.publishing.fan_out")
local LentRoom = require("queue.lib.publishing.lent_room")
local MessageList = require("queue.lib.publishing.message_list")
local Options = require("queue.lib.publishing.options")
local Message = require("queue.lib.storage.message")

local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local queues, config, is_current = FanOut.queues_from(
  KEYS, FIRST.part, KEYS.topic_settings, KEYS.due, KEYS.sessions, KEYS.shared, Clock.now_ms()
)
if not is_current and ARGV.is_fresh == "1" then
  queues = FanOut.still_subscribed(queues)
  is_current = #queues > 0
end
if not is_current then
  return FanOut.refuse_subscribed(config)
end
local messages = ARGV.batch ~= "" and cmsgpack.unpack(ARGV.batch) or { ARGV.id, ARGV.delay_ms, ARGV.data }
if MessageList.has_delay(messages) then
  local too_late = EarlyExpiry.first_refusal(queues, messages, ARGV.options)
  if too_late then
    return too_late
  end
end
local count, present = #messages / MessageList.stride, {}
if ARGV.lender ~= "" then
  for _, queue in ipairs(queues) do
    LentRoom.allow_borrowing(queue, ARGV.lender)
  end
end
-- Check that every queue has room. `excess` says how many old messages each queue must drop first, and `present` collects the
-- ids that exist already.
local refusal, excess = FanOut.admit_to_all(queues, config, count, function(number)
  return messages[MessageList.stride * (number - 1) + MessageList.id_at]
end, present, true)
if refusal then
  return refusal
end
FanOut.make_room(queues, excess)
for _, queue in ipairs(queues) do
  queue.reserves = ARGV.reserves == "1"
end
local reply, options = { OK }, Options.decode(ARGV.options)
for at = 1, #messages, MessageList.stride do
  local id, delay_ms, data = messages[at], messages[at + 1], messages[at + 2]
  local number = #reply -- the reply has OK, and a value for each earlier message
  local stored = FanOut.store_for_all(queues, id, delay_ms, data, Options.named(options[number]), at, present)
  -- For a duplicate, report the lowest value of any queue: finished (-2), dead (-1) or unfinished (0).
  for _, queue in ipairs(stored == 0 and queues or {}) do
    stored = math.min(stored, Message.present_as(queue.messages, queue.delayed, id))
  end
  reply[#reply + 1] = stored
end
FanOut.wake_in_all(queues)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
