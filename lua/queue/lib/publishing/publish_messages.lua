-- The general path of queue.publish: delays, options, duplicates, and the settings of a topic. `queue` is an opened queue (see
-- queue/lib/storage/queue), and `list` has the messages (see queue/lib/publishing/message_list).
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local EarlyExpiry = require("queue.lib.publishing.early_expiry")
local FanOut = require("queue.lib.publishing.fan_out")
local MessageList = require("queue.lib.publishing.message_list")
local Options = require("queue.lib.publishing.options")
local Store = require("queue.lib.publishing.store")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")

local PublishMessages = {}

-- Returns a refusal unless the topic accepts all messages. Otherwise returns nil, the number of old messages that must be dropped
-- to make room, and the set of the ids that the check has found in the topic. `packed_options` is the script's argument `options`.
function PublishMessages.check(queue, list, packed_options)
  if queue.config.subscriptions then -- rare
    return FanOut.refuse_subscribed(queue.config)
  end
  if MessageList.has_delay(list) then -- rare
    local too_late = EarlyExpiry.first_refusal({ queue }, list, packed_options)
    if too_late then
      return too_late
    end
  end
  local function id_of(number)
    return list[MessageList.stride * (number - 1) + MessageList.id_at]
  end
  local present = {}
  local refusal, excess = Store.admit(queue, #list / MessageList.stride, id_of, present)
  return refusal, excess, present
end

-- Stores the messages, wakes waiting consumers, and returns the reply. `excess` and `present` are the results of PublishMessages.check.
function PublishMessages.store(queue, list, packed_options, excess, present)
  Queue.index(queue)
  if packed_options ~= "" then -- rare
    Queue.mark_special(queue) -- the topic is no longer plain
  end
  if excess > 0 then -- rare
    Store.drop_oldest(queue, excess)
  end
  local reply = { OK }
  local options = Options.decode(packed_options)
  for number = 1, #list / MessageList.stride do
    local at = MessageList.stride * (number - 1) + MessageList.id_at
    local id, delay_ms, data = list[at], list[at + 1], list[at + 2]
    local is_stored = not present[id] and Store.message(queue, id, delay_ms, data, Options.named(options[number]), at) == 1
    reply[number + 1] = is_stored and 1 or Message.present_as(queue.messages, queue.delayed, id)
  end
  WaitingConsumers.wake(queue)
  return reply
end

return PublishMessages
