-- Publishes atomically to every subscription of a topic, or to the topic's own queue if it has no subscriptions.
--
-- A script calls queues_from and admit_to_all, which write nothing. It then calls make_room, store_for_all for each message, and
-- wake_in_all.
-- Replies:
--   TOPIC_SUBSCRIBED subscriptions:text[]: the topic's subscriptions are not those that the caller named; these are the current
--     ones
local Limits = require("limits")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Store = require("queue.lib.publishing.store")
local Flow = require("queue.lib.storage.flow")
local Queue = require("queue.lib.storage.queue")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local FanOut = {}

-- Limits.copies_max, which bounds messages times queues in one call, applies only above this number of queues.
local few_queues_max = 16

-- Returns the refusal that gives the caller the topic's current subscriptions. `config` is the topic's settings.
function FanOut.refuse_subscribed(config)
  local names = config.subscriptions or {}
  return { TOPIC_SUBSCRIBED, unpack(names, 1, math.min(#names, Limits.subscriptions_max)) }
end

-- Opens the queues whose Redis keys begin at position `first` of `keys`. Returns the queues, the topic's settings, and whether
-- these are exactly the queues that should get the topic's messages. They may not be, because subscriptions can change after the
-- caller has read them. `shared` is the hash with the subscriptions' payloads.
function FanOut.queues_from(keys, first, topic_settings, due, sessions, shared, now_ms)
  local packed = redis.call("GET", topic_settings)
  local config = packed and cmsgpack.unpack(packed) or {}
  local names = config.subscriptions or {}
  local queues = {}
  for at = first, #keys, Queue.key_count do
    queues[#queues + 1] = Queue.at(keys, at, due, sessions, #names > 0 and shared or nil, now_ms)
  end
  if #names == 0 then
    local is_own_queue = #queues == 1 and queues[1].settings == topic_settings
    return queues, config, is_own_queue
  end
  local are_current = #queues == #names
  for number = 1, #queues do
    local subscription = string.match(queues[number].settings or "", Queue.subscription_pattern)
    are_current = are_current and subscription == names[number]
  end
  return queues, config, are_current
end

-- Returns the queues that are still subscriptions of the topic.
function FanOut.still_subscribed(queues)
  local left = {}
  for _, queue in ipairs(queues) do
    if queue.shared and queue.config.subscription and not queue.config.is_leaving then
      left[#left + 1] = queue
    end
  end
  return left
end

-- Checks that every queue accepts the messages, as Store.admit does for one. Returns a refusal, or nil and the number of messages
-- to drop from each queue. Ids that any subscription still has are added to the set `present`.
--
-- With `may_skip`, a full or paused temporary subscription misses the messages instead of refusing the publish.
function FanOut.admit_to_all(queues, config, count, id_of, present, may_skip)
  if config.paused_in then
    return { TOPIC_PAUSED }
  end
  if #queues > few_queues_max and count * #queues > Limits.copies_max then
    return { BATCH_TOO_LARGE, math.floor(Limits.copies_max / #queues) }
  end
  -- Duplicates are found before anything is dropped. Otherwise a batch could drop a message to make room, and then store it
  -- again.
  local shared = queues[1].shared
  if shared then
    for number = 1, count do
      local id = id_of(number)
      present[id] = redis.call("HEXISTS", shared, id) == 1 or nil
    end
  end
  local excess = {}
  for number, queue in ipairs(queues) do
    local refusal, to_drop = Store.admit(queue, count, id_of, present)
    if not refusal then
      excess[number] = to_drop
    elseif may_skip and queue.config.idle_ms then
      excess[number] = 0
      queue.is_skipped = true
    else
      return refusal
    end
  end
  return nil, excess
end

function FanOut.make_room(queues, excess)
  for number, queue in ipairs(queues) do
    -- Subscriptions have settings for as long as they exist. The topic itself may have none yet.
    if not queue.shared then
      Queue.mark_special(queue)
    end
    -- All queues of a call share one read budget.
    queue.bytes_read = number > 1 and queues[number - 1].bytes_read or 0
    Store.drop_oldest(queue, excess[number])
  end
end

-- Stores one message in all queues, unless its id is in `present`. Returns 1 if the message was new to any queue, and 0
-- otherwise.
function FanOut.store_for_all(queues, id, delay_ms, data, options, at, present)
  local shared, stored, missed = queues[1].shared, 0, 0
  if present[id] then
    return 0
  end
  for _, queue in ipairs(queues) do
    if queue.is_skipped then
      missed = missed + 1
      redis.call("HINCRBY", queue.flow, Flow.dropped_field, 1)
    else
      stored = stored + Store.message(queue, id, delay_ms, shared and "" or data, options, at)
    end
  end
  if shared and stored > 0 then
    SharedPayloads.store(shared, id, data, stored)
  end
  return math.min(stored + missed, 1)
end

function FanOut.wake_in_all(queues)
  for _, queue in ipairs(queues) do
    WaitingConsumers.wake(queue)
  end
end

return FanOut
