--- queue.withdraw: remove a waiting consumer from the wait queue.
-- Promises: if a message was reserved for the consumer, it is offered to the next waiting consumer.
-- KEYS: fence outcome queue
-- ARGV:
--   consumer_id: session:number of the consumer
-- Replies:
--   OK withdrawn: 1, or 0 if the consumer was not waiting
-- Complexity: O(log t) with t waiting consumers; wakes at most 1000

-- Called when a waiting queue.consume request is abandoned, as after a timeout or a disconnect.
local Idempotency = require("lib.idempotency")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Queue = require("queue.lib.storage.queue")

local queue, early_reply = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local withdrawn = redis.call("ZREM", queue.waiting_consumers, ARGV.consumer_id)
if withdrawn == 1 then
  WaitingConsumers.wake(queue)
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, withdrawn })
