-- Publishes the messages of a schedule.
--- @use queue/lib/publishing/coalescing, queue/lib/publishing/fan_out, queue/lib/publishing/options

-- `queues` and `config` come from queues_from, `messages` and `lists` are as in publish_coalescing, and `may_skip` is as in
-- admit_to_all. Returns a refusal, or nil and the id under which the first message is stored.
local function publish_ticks(queues, config, messages, lists, may_skip)
  local refusal, results, excess
  -- Subscriptions share a payload, which cannot be replaced. They get every tick.
  if lists[1] and lists[1][group_option] and not queues[1].shared then
    refusal, results = publish_coalescing(queues[1], messages, lists)
  else
    local present = {}
    refusal, excess = admit_to_all(queues, config, #messages / 3, function(number)
      return messages[3 * number - 2]
    end, present, may_skip)
    if refusal or #messages == 0 then
      return refusal
    end
    make_room(queues, excess)
    for number = 1, #messages / 3 do
      store_for_all(queues, messages[3 * number - 2], "0", messages[3 * number], named_options(lists[number]), number, present)
    end
  end
  if refusal then
    return refusal
  end
  wake_in_all(queues)
  return nil, (results or messages)[1]
end
