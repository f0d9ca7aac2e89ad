-- Deliveries: acknowledges them, and writes them into replies. Which receipts are valid: queue/lib/delivery/receipt.
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local Limits = require("limits")
local Ending = require("queue.lib.delivery.ending")
local PoisonMessages = require("queue.lib.delivery.poison_messages")
local Receipt = require("queue.lib.delivery.receipt")
local Subscription = require("queue.lib.delivery.subscription")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local Delivery = {}

-- A list of receipts has three values for each message. Its delivery and generation follow its id at these offsets.
Delivery.stride = 3
local delivery_offset, generation_offset = 1, 2

-- A command may have a thousand arguments, and a message has three fields to delete.
local acks_per_command = 250

-- Delivery.acknowledge for any number of messages. One command for many messages is cheaper than one for each.
local function acknowledge_many(queue, receipts, first, current_generation, codes, end_acked, deletes_records)
  if end_acked then -- rare
    Memory.ignore_maxmemory(queue.messages)
  end
  local count = math.ceil((#receipts - first + 1) / Delivery.stride)
  if not deletes_records and count > Limits.jobs_at_once_max then
    count = Limits.jobs_at_once_max
  end
  local is_acked = {}
  local acked_count = 0
  local has_budget = true
  for checked = 0, count - 1, acks_per_command do
    local chunk_at = first + Delivery.stride * checked
    local ids, delivery_fields = {}, {}
    for place = 1, math.min(acks_per_command, count - checked) do
      local id = receipts[chunk_at + Delivery.stride * (place - 1)]
      ids[place] = id
      delivery_fields[place] = Record.delivery_field .. id
    end
    local deliveries = redis.call("HMGET", queue.messages, unpack(delivery_fields))
    local timeouts = redis.call("ZMSCORE", queue.inflight, unpack(ids))
    local acked, fields = {}, {}
    for place = 1, #ids do
      local id = ids[place]
      local code = ALREADY_ACKED
      if not is_acked[id] then
        local at = chunk_at + Delivery.stride * (place - 1)
        local delivery, generation = receipts[at + delivery_offset], receipts[at + generation_offset]
        code = Receipt.check(queue, id, deliveries[place], timeouts[place], delivery, generation, current_generation)
      end
      codes[#codes + 1] = code
      if code == OK then
        is_acked[id] = true
        acked[#acked + 1] = id
        local to = #fields
        fields[to + 1] = id
        fields[to + 2] = delivery_fields[place]
        fields[to + 3] = Record.reserve_field .. id
        if end_acked then
          has_budget = end_acked(id, deliveries[place], checked + place)
        end
        if not has_budget then
          break
        end
      end
    end
    if acked[1] then
      acked_count = acked_count + #acked
      redis.call("ZREM", queue.inflight, unpack(acked))
      if deletes_records then
        redis.call("HDEL", queue.messages, unpack(fields))
      end
    end
    if not has_budget then
      break
    end
  end
  return acked_count
end

-- Removes the messages in the list `receipts` whose delivery is current. The list has id, delivery and generation of each,
-- starting at `first`. Adds a code for each message to `codes`, and returns the number of acknowledged messages.
--
-- A queue with settings needs `end_acked` from Delivery.ack_ender. Then only the first messages may get a code: the call stops at
-- the read budget, and in a queue with jobs after jobs_at_once_max. Records of jobs are left to `end_acked`, which may keep them.
function Delivery.acknowledge(queue, receipts, first, current_generation, codes, end_acked)
  local deletes_records = not (end_acked and queue.config.has_jobs)
  if #receipts ~= first + generation_offset then -- rare
    return acknowledge_many(queue, receipts, first, current_generation, codes, end_acked, deletes_records)
  end
  -- The fast path for a single message.
  local id = receipts[first]
  local field = Record.delivery_field .. id
  local delivered = redis.call("HGET", queue.messages, field)
  local visible_at = redis.call("ZSCORE", queue.inflight, id)
  local delivery, generation = receipts[first + delivery_offset], receipts[first + generation_offset]
  local code = Receipt.check(queue, id, delivered, visible_at, delivery, generation, current_generation)
  codes[#codes + 1] = code
  if code ~= OK then
    return 0
  end
  redis.call("ZREM", queue.inflight, id)
  if deletes_records then
    redis.call("HDEL", queue.messages, id, field, Record.reserve_field .. id)
  end
  if end_acked then
    end_acked(id, delivered, 1)
  end
  return 1
end

-- Returns a function for `acknowledge` that ends one message, given the record of its delivery and its number in the call. That
-- function returns whether there is budget for another. `packed_results` has a result for each message of the call, or is empty.
function Delivery.ack_ender(queue, packed_results)
  local results = packed_results ~= "" and cmsgpack.unpack(packed_results)
  return function(id, delivered, number)
    local _, expires_at, key = Record.attributes_of_delivery(delivered or "")
    Ending.end_message(queue, id, "done", key, results and results[number], expires_at, not queue.config.has_jobs)
    return ReadBudget.has_room(queue)
  end
end

-- Call this after acknowledgements in a queue with settings. Wakes the consumers that these deliveries blocked.
function Delivery.after_acks(queue)
  Subscription.record_use(queue)
  WaitingConsumers.wake(queue)
end

-- Adds a delivery to a reply. The attempt is negative if the message should be handled alone.
function Delivery.describe(reply, id, delivery, attempt, record, generation, handle_alone)
  local to = #reply
  reply[to + 1] = id
  reply[to + 2] = Receipt.build(generation, delivery, id)
  reply[to + 3] = handle_alone and -attempt or attempt
  reply[to + 4] = record
end

-- Adds the deliveries of a first outcome, starting at `from`, to the reply to a retry of the request. The stored outcome has
-- no copies of the payloads. Deliveries that were acknowledged, have timed out or were redelivered since are left out, because
-- their receipts are no longer valid.
function Delivery.deliver_again(queue, first_outcome, from, outcome, reply)
  for at = from, #first_outcome, 2 do
    local id, delivery = first_outcome[at], first_outcome[at + 1]
    -- A loss of data also loses the outcome, so only the attempt and its time are checked.
    local code, delivered = Receipt.look_up(queue, id, delivery, "", "")
    if code == OK then
      local record = redis.call("HGET", queue.messages, id)
      record = record .. (queue.shared and redis.call("HGET", queue.shared, id) or "")
      local attempt, generation = Record.attempt_of(delivered), Record.generation_of_delivery(delivered)
      Delivery.describe(reply, id, delivery, attempt, record, generation, PoisonMessages.has_vanished(delivered))
    end
  end
  -- Counts how often the deliveries were sent again, because queue.undeliver requeues only deliveries that no caller
  -- received.
  local kept = cmsgpack.unpack(redis.call("GET", outcome))
  kept[Idempotency.repeats_at] = (kept[Idempotency.repeats_at] or 0) + 1
  Memory.ignore_maxmemory(queue.messages)
  redis.call("SET", outcome, cmsgpack.pack(kept), "KEEPTTL")
  return reply
end

return Delivery
