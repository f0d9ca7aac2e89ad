-- Publishes the messages of a schedule, when it is due or is run on request. Each time at which a schedule is due is a tick.
local Coalescing = require("queue.lib.publishing.coalescing")
local FanOut = require("queue.lib.publishing.fan_out")
local MessageList = require("queue.lib.publishing.message_list")
local Options = require("queue.lib.publishing.options")

local Ticks = {}

-- Publishes the messages and wakes consumers. Returns a refusal, or nil and the id under which the first message is stored.
-- `queues` and `config` come from FanOut.queues_from. See Coalescing.publish for `messages` and `lists`, and FanOut.admit_to_all
-- for `may_skip`.
function Ticks.publish(queues, config, messages, lists, may_skip)
  local refusal, results, excess
  -- Ticks do not coalesce in subscriptions, because a payload that several of them share cannot be replaced.
  if lists[1] and lists[1][Coalescing.group_option] and not queues[1].shared then
    refusal, results = Coalescing.publish(queues[1], messages, lists)
  else
    local present = {}
    refusal, excess = FanOut.admit_to_all(queues, config, #messages / MessageList.stride, function(number)
      return (MessageList.get(messages, number))
    end, present, may_skip)
    if refusal or #messages == 0 then
      return refusal
    end
    FanOut.make_room(queues, excess)
    for number = 1, #messages / MessageList.stride do
      local id, _, data = MessageList.get(messages, number)
      FanOut.store_for_all(queues, id, "0", data, Options.named(lists[number]), number, present)
    end
  end
  if refusal then
    return refusal
  end
  FanOut.wake_in_all(queues)
  local first_result = results and results[1]
  return nil, first_result and first_result.id or messages[MessageList.id_at]
end

return Ticks
