-- Acknowledges deliveries, and adds deliveries to replies. queue/lib/delivery/receipt decides which receipts are valid.
--
-- Below, `delivery` is the name of a delivery, `attempt.time`, and `delivered` is its record (see queue/lib/storage/record).
-- `generation` is the one in which the delivery was made, and `current_generation` that of the caller's fence (see lib/fence).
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

-- A list of receipts is flat, with three values for each message: its id, delivery and generation. Offsets count from the id.
Delivery.stride = 3
local delivery_offset, generation_offset = 1, 2

-- Acknowledges each message that has a valid receipt in `receipts`, starting at position `first`. Appends a reply code for each
-- message to `codes`, and returns the number of acknowledged messages.
--
-- A queue with settings needs the callback `end_acked` from Delivery.ack_ender. The call may then stop early, and the remaining
-- messages get no code. It stops when the read budget is spent, or after jobs_at_once_max messages in a queue with jobs. In such
-- a queue `end_acked` deletes the records, because a finished job may have to be kept.
function Delivery.acknowledge(queue, receipts, first, current_generation, codes, end_acked)
  local ends_jobs = end_acked and queue.config.has_jobs
  local has_one_receipt = #receipts - first + 1 == Delivery.stride
  if not has_one_receipt then -- rare
    return Delivery.acknowledge_many(queue, receipts, first, current_generation, codes, end_acked, ends_jobs)
  end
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
  if not ends_jobs then
    redis.call("HDEL", queue.messages, id, field, Record.reserve_field .. id)
  end
  if end_acked then
    end_acked(id, delivered, 1) -- 1 is the message's number in the call
  end
  return 1
end

-- The most acks that share a command. A command gets at most 1000 arguments, and each message has three fields to delete.
local acks_per_command = 250

-- Delivery.acknowledge for several messages. It works in chunks, because one command for many is cheaper than one each.
function Delivery.acknowledge_many(queue, receipts, first, current_generation, codes, end_acked, ends_jobs)
  if end_acked then -- rare
    Memory.ignore_maxmemory(queue.messages)
  end
  local count = math.ceil((#receipts - first + 1) / Delivery.stride)
  if ends_jobs and count > Limits.jobs_at_once_max then
    count = Limits.jobs_at_once_max
  end
  local is_acked = {}
  local acked_count = 0
  local has_budget = true
  for checked = 0, count - 1, acks_per_command do
    local chunk_at = first + Delivery.stride * checked
    local ids, delivery_fields = {}, {}
    for position = 1, math.min(acks_per_command, count - checked) do
      local id = receipts[chunk_at + Delivery.stride * (position - 1)]
      ids[position] = id
      delivery_fields[position] = Record.delivery_field .. id
    end
    local deliveries = redis.call("HMGET", queue.messages, unpack(delivery_fields))
    local timeouts = redis.call("ZMSCORE", queue.inflight, unpack(ids))
    local acked, fields = {}, {}
    for position = 1, #ids do
      local id = ids[position]
      local code = ALREADY_ACKED
      if not is_acked[id] then
        local at = chunk_at + Delivery.stride * (position - 1)
        local delivery, generation = receipts[at + delivery_offset], receipts[at + generation_offset]
        code = Receipt.check(queue, id, deliveries[position], timeouts[position], delivery, generation, current_generation)
      end
      codes[#codes + 1] = code
      if code == OK then
        is_acked[id] = true
        acked[#acked + 1] = id
        local to = #fields
        fields[to + 1] = id
        fields[to + 2] = delivery_fields[position]
        fields[to + 3] = Record.reserve_field .. id
        if end_acked then
          has_budget = end_acked(id, deliveries[position], checked + position)
        end
        if not has_budget then
          break
        end
      end
    end
    if acked[1] then
      acked_count = acked_count + #acked
      redis.call("ZREM", queue.inflight, unpack(acked))
      if not ends_jobs then
        redis.call("HDEL", queue.messages, unpack(fields))
      end
    end
    if not has_budget then
      break
    end
  end
  return acked_count
end

-- Returns the callback with which Delivery.acknowledge ends one message. The callback takes the message's id, its delivery record
-- and its number in the call, and returns whether the read budget allows another message. `packed_results` is a MessagePack list
-- with each message's result, or an empty string.
function Delivery.ack_ender(queue, packed_results)
  local results = packed_results ~= "" and cmsgpack.unpack(packed_results)
  return function(id, delivered, number)
    local _, expires_at, key = Record.attributes_of_delivery(delivered or "")
    local is_deleted_by_ack = not queue.config.has_jobs
    Ending.end_message(queue, id, "done", key, results and results[number], expires_at, is_deleted_by_ack)
    return ReadBudget.has_room(queue)
  end
end

-- Wakes the consumers that the acknowledged deliveries were blocking. Call this after acks in a queue with settings.
function Delivery.after_acks(queue)
  Subscription.record_use(queue)
  WaitingConsumers.wake(queue)
end

-- Appends a delivery to a reply. A negative attempt asks the consumer to handle no other message at the same time (see
-- queue/lib/delivery/poison_messages). A "+" before the record says that the job has a journal, so a worker need not ask.
function Delivery.describe(queue, reply, id, delivery, attempt, record, generation, handle_alone)
  local may_have_journal = not queue.config or queue.config.has_jobs -- a retry may not have read the settings
  if may_have_journal and redis.call("HEXISTS", queue.messages, Record.journal_field .. id) == 1 then
    record = "+" .. record
  end
  local to = #reply
  reply[to + 1] = id
  reply[to + 2] = Receipt.build(generation, delivery, id)
  reply[to + 3] = handle_alone and -attempt or attempt
  reply[to + 4] = record
end

-- Builds the reply to a retried consume request, with the deliveries that the first call made. `first_outcome` lists them from
-- position `from` on, and `outcome` is the Redis key that stores it.
--
-- The outcome has no payloads, so the messages are read again. A delivery that has since been acknowledged, timed out or been
-- superseded is left out, because its receipt is no longer valid.
function Delivery.deliver_again(queue, first_outcome, from, outcome, reply)
  for at = from, #first_outcome, 2 do
    local id, delivery = first_outcome[at], first_outcome[at + 1]
    -- The generation needs no check: if Redis had lost this delivery, it would have lost the outcome too.
    local code, delivered = Receipt.look_up(queue, id, delivery, "", "")
    if code == OK then
      local record = redis.call("HGET", queue.messages, id)
      record = record .. (queue.shared and redis.call("HGET", queue.shared, id) or "")
      local attempt, generation = Record.attempt_of(delivered), Record.generation_of_delivery(delivered)
      Delivery.describe(queue, reply, id, delivery, attempt, record, generation, PoisonMessages.has_vanished(delivered))
    end
  end
  -- The outcome counts these retries, because queue.undeliver may requeue a message only if no caller has received it.
  local kept = cmsgpack.unpack(redis.call("GET", outcome))
  kept[Idempotency.repeats_at] = (kept[Idempotency.repeats_at] or 0) + 1
  Memory.ignore_maxmemory(queue.messages)
  redis.call("SET", outcome, cmsgpack.pack(kept), "KEEPTTL")
  return reply
end

return Delivery
