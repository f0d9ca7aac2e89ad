-- The general path of queue.consume: due work, all settings of a topic, waiting consumers, and retries. `queue` is an opened queue
-- (see queue/lib/storage/queue). `consumer_id` is empty for a consumer that does not wait.
local Delivery = require("queue.lib.delivery.delivery")
local ProcessDue = require("queue.lib.delivery.process_due")
local Take = require("queue.lib.delivery.take")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")

local ConsumeMessages = {}

-- In a stored outcome, the deliveries follow the reply code.
local deliveries_at = 2

-- Does the topic's due work, delivers messages as Take.messages does, and returns their number. Without a message, a consumer that
-- waits stays in the wait queue for `session_ms`. `due_score` is the topic's score in the Redis key `due`, or false.
function ConsumeMessages.take_or_wait(queue, request, consumer_id, session_ms, due_score, reply, outcome)
  local due_at = ProcessDue.run_if_due(queue, tonumber(due_score or nil))
  local taken = Take.messages(queue, request, consumer_id, due_at, reply, outcome)
  WaitingConsumers.settle(queue, consumer_id, tonumber(session_ms) or 0, taken > 0)
  return taken
end

-- Returns the reply to a retry, which has the deliveries of the first call. `outcome` is the Redis key that stores `first_outcome`.
function ConsumeMessages.repeat_reply(queue, consumer_id, first_outcome, outcome)
  if consumer_id ~= "" then -- rare
    -- The consumer has its messages, so it leaves the wait queue, and the next one is woken.
    WaitingConsumers.settle(queue, consumer_id, 0, false)
  end
  return Delivery.deliver_again(queue, first_outcome, deliveries_at, outcome, { OK })
end

return ConsumeMessages
