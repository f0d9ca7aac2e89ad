--- queue.unsubscribe: remove a subscription from a topic.
-- Promises: nothing is published to the subscription from now on. Its messages stay until queue.purge removes them. After the
--   last subscription is removed, new messages go to the topic's own queue.
-- KEYS: fence topic_settings due topic_ready inflight settings outcome?
-- ARGV:
--   subscription: name of the subscription
--   is_forced?: 1 = remove the subscription even while it has messages in flight, empty = refuse that
-- Replies:
--   OK: the subscription is being removed
--   TOPIC_IN_USE why:text: refused: messages are in flight
--   SUBSCRIPTION_UNKNOWN: there is no subscription with this name
-- Complexity: O(s + log f) with s subscriptions, at most 500, and f in flight
local Clock = require("lib.clock")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local Subscription = require("queue.lib.delivery.subscription")

local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local packed = redis.call("GET", KEYS.settings)
if not packed then
  return { SUBSCRIPTION_UNKNOWN }
end
local now_ms = Clock.now_ms()
if ARGV.is_forced ~= "1" and redis.call("ZCOUNT", KEYS.inflight, "(" .. now_ms, "+inf") > 0 then
  return { TOPIC_IN_USE, "inflight" }
end
local topic = { settings = KEYS.topic_settings, ready = KEYS.topic_ready, due = KEYS.due }
Memory.ignore_maxmemory(KEYS.due)
Subscription.leave_topic(topic, ARGV.subscription, KEYS.settings, cmsgpack.unpack(packed), now_ms)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK })
