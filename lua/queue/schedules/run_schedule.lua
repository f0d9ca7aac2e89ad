--- queue.run_schedule: publish the message of a schedule now.
-- Promises: the schedule does not change, and still publishes at its next regular time.
-- KEYS: fence outcome? topic_settings shared due sessions part+
-- ARGV:
--   id: id of the message
--   data?: its payload, opaque bytes; empty = the caller found no such schedule, so only a retry can succeed
--   options?: as in queue.coalesce
-- Replies:
--   OK id:text: the message is stored under this id
--   SCHEDULE_UNKNOWN: there is no such schedule
--   TOPIC_FULL (from queue/lib/publishing/store): refused: the messages would exceed the queue's max_length
-- Complexity: O(s log m) with s subscriptions, at most 500, and m messages of one

-- Called when a user triggers a schedule by hand. The node reads the schedule and builds the message. It calls this script even
-- if the schedule is gone, because a retry must still get the result of its first call.
--
-- `part+` in the header stands for the Redis keys of each receiving queue: the subscriptions that the node knows, or else the
-- topic's own queue. If the node's list is out of date, the reply TOPIC_SUBSCRIBED gives it the current one.
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local FanOut = require("queue.lib.publishing.fan_out")
local Options = require("queue.lib.publishing.options")
local Ticks = require("queue.lib.publishing.ticks")

local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
if ARGV.data == "" then
  return { SCHEDULE_UNKNOWN }
end
local queues, config, is_current = FanOut.queues_from(
  KEYS, FIRST.part, KEYS.topic_settings, KEYS.due, KEYS.sessions, KEYS.shared, Clock.now_ms()
)
if not is_current then
  return FanOut.refuse_subscribed(config)
end
local refusal, id = Ticks.publish(queues, config, { ARGV.id, "0", ARGV.data }, Options.decode(ARGV.options), true)
return refusal or Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, id })
