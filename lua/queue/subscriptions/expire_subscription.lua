--- queue.expire_subscription: remove a temporary subscription from its topic if nobody has used it for its idle_ms.
-- Promises: a subscription stays while it has a waiting consumer or a message in flight. Otherwise the same as
--   queue.unsubscribe.
-- KEYS: fence topic_settings topic_ready queue
-- ARGV:
--   subscription: name of the subscription
-- Replies:
--   OK has_ended: 1 when the subscription is being removed, 0 when it stays
--   SUBSCRIPTION_UNKNOWN (from queue/lib/storage/queue): refused: the subscription does not exist
-- Complexity: O(s) with s subscriptions, at most 500

-- Called by the partition owner, the node that runs the background tasks, when queue.process_due reports the subscription as
-- idle. The script checks again, because a consumer may have arrived since.
local Memory = require("lib.memory")
local Subscription = require("queue.lib.delivery.subscription")
local Queue = require("queue.lib.storage.queue")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
if not Subscription.idle_state(queue) then
  return { OK, 0 }
end
Memory.ignore_maxmemory(queue.due)
if not queue.config.is_leaving and redis.call("EXISTS", queue.waiting_consumers, queue.inflight) > 0 then
  Subscription.record_use(queue)
  return { OK, 0 }
end
local topic = { settings = KEYS.topic_settings, ready = KEYS.topic_ready, due = queue.due }
Subscription.leave_topic(topic, ARGV.subscription, queue.settings, queue.config, queue.now_ms)
return { OK, 1 }
