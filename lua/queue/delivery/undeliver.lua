--- queue.undeliver: requeue deliveries whose response was lost, or whose message the consumer has not started.
-- Promises: the messages are ready again in their former order, and these deliveries do not count as attempts. Deliveries that
--   a retry of the request has also received stay in flight. A retry after the requeue counts as a new request. Cancelled and
--   expired messages end instead: this call ends up to 200, and the partition owner ends the rest.
-- KEYS: fence outcome queue
-- ARGV:
--   caller?: id of the caller that did not receive the deliveries, hexadecimal. Each caller's lost response counts once
--   id+: id of a message
--   delivery+: attempt and time of its delivery
--   generation+: generation of its delivery
-- Replies:
--   OK undelivered: number of deliveries that were undone, including those of cancelled and expired messages
-- Complexity: O(n log f) with n messages, at most 1000, and f in flight; examines 100 messages of each priority
-- Retry: safe without a fingerprint (the hash of a consume request with a request id), or with the same caller

-- Called when a consumer disconnects before it gets its response, or returns messages that it has fetched but not started.
-- Without this call, the messages would stay hidden until their visibility timeout, and would lose an attempt.
--
-- Several consumers can return messages in any order. To restore the queue's order, each message has a sort time: the time in
-- microseconds at which it was first delivered. Record.first_taken_us reads it, and the tables below have it as `place`. A call
-- looks past at most 100 messages of each priority that were requeued earlier. If there are more, the order is only approximate.
local Memory = require("lib.memory")
local Limits = require("limits")
local ConsumeOutcome = require("queue.lib.delivery.consume_outcome")
local Delivery = require("queue.lib.delivery.delivery")
local Ending = require("queue.lib.delivery.ending")
local Receipt = require("queue.lib.delivery.receipt")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Job = require("queue.lib.jobs.job")
local Due = require("queue.lib.storage.due")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local messages, now_ms = queue.messages, queue.now_ms
local scan_max = 100
-- A requeue must also work when Redis is full. This call makes a write without effect, for which any Redis key without a TTL will
-- do.
Memory.ignore_maxmemory(queue.due)

-- The fingerprint and the stored outcome are those of the consume request. Its retries may have received the same deliveries,
-- so the messages are requeued only when every one of those responses is lost.
if ARGV.fingerprint ~= "" then
  local outcome = ConsumeOutcome.read(KEYS.outcome, ARGV.fingerprint)
  -- An outcome with other deliveries belongs to a later retry of the request.
  if not outcome or not ConsumeOutcome.has_delivery(outcome, ARGV[FIRST.id], ARGV[FIRST.delivery]) then
    return { OK, 0 }
  end
  local was_counted = ARGV.caller ~= "" and string.find(outcome.callers_gone, ARGV.caller, 1, true)
  if was_counted then
    return { OK, 0 }
  end
  if outcome.repeats > 0 then
    ConsumeOutcome.count_lost_response(KEYS.outcome, outcome, ARGV.caller)
    return { OK, 0 }
  end
  ConsumeOutcome.remove_deliveries(KEYS.outcome, outcome)
end

-- Returns the id at position `at`, counted from 0, among the ready messages of one priority.
local function ready_at(at, priority)
  if priority == 0 then
    return redis.call("LINDEX", queue.ready, at)
  end
  local from = (Limits.priority_max - priority) * Scores.band_width
  local to = "(" .. string.format("%.0f", from + Scores.band_width)
  return redis.call("ZRANGEBYSCORE", queue.urgent, from, to, "LIMIT", at, 1)[1]
end

-- Returns the ids at the head of one priority that were requeued earlier and sort before `sort_time`. Ids of removed messages
-- that are still in the list are included, so that they keep their positions.
local function returned_before(sort_time, priority)
  local earlier, is_removed = {}, Message.tombstone_reader(queue.removed)
  local function is_before(id)
    if priority == 0 and is_removed(id) then
      return true
    end
    local delivered = redis.call("HGET", messages, Record.delivery_field .. id)
    return delivered and Record.first_taken_us(delivered) < sort_time
  end
  local id = ready_at(0, priority)
  while id and #earlier < scan_max and is_before(id) do
    earlier[#earlier + 1] = id
    id = ready_at(#earlier, priority)
  end
  return earlier
end

-- Requeues `returned`, which has messages of one priority in order of sort time. Messages that were requeued earlier may belong
-- between them. So those are taken off the head, and both lists are merged back onto it, last message first.
local function put_back_in_order(returned, priority)
  local earlier = returned_before(returned[#returned].place, priority)
  if #earlier > 0 and priority == 0 then
    redis.call("LPOP", queue.ready, #earlier)
  elseif #earlier > 0 then
    -- The list never exceeds scan_max. math.min only makes it evident that unpack gets a bounded number of values.
    redis.call("ZREM", queue.urgent, unpack(earlier, 1, math.min(#earlier, scan_max)))
  end
  -- The argument `true` pushes an id onto the head. The id of a removed message is pushed back too, because its tombstone
  -- remains.
  local at = #returned
  for other = #earlier, 1, -1 do
    local delivered = redis.call("HGET", messages, Record.delivery_field .. earlier[other])
    while at > 0 and delivered and returned[at].place > Record.first_taken_us(delivered) do
      Message.make_ready(queue, returned[at].id, priority, true)
      at = at - 1
    end
    Message.make_ready(queue, earlier[other], priority, true)
  end
  for rest = at, 1, -1 do
    Message.make_ready(queue, returned[rest].id, priority, true)
  end
end

-- End the deliveries, and collect the messages that become ready again.
local current_generation = Receipt.generation_of(ARGV.fence)
local undelivered, ended = 0, 0
local has_timed_out = false
local by_priority = {}
local count = math.min((#ARGV - FIRST.id + 1) / Delivery.stride, Limits.consume_batch_max)
for index = 0, count - 1 do
  local offset = Delivery.stride * index
  local id, delivery, generation = ARGV[FIRST.id + offset], ARGV[FIRST.delivery + offset], ARGV[FIRST.generation + offset]
  local code, delivered = Receipt.look_up(queue, id, delivery, generation, current_generation)
  if code == OK then
    local priority, expires_at, key = Record.attributes_of_delivery(delivered)
    local ends_as
    if Job.is_cancelled(queue, id) then
      ends_as = "cancelled"
    elseif expires_at > 0 and expires_at <= now_ms then
      ends_as = "expired"
    end
    redis.call("ZREM", queue.inflight, id)
    undelivered = undelivered + 1
    if ends_as and ended < Limits.jobs_at_once_max and ReadBudget.has_room(queue) then
      ended = ended + 1
      Ending.end_message(queue, id, ends_as, key)
    elseif ends_as then
      -- This call has reached its limit for ending messages. Let the delivery time out now, so the partition owner ends the
      -- message.
      redis.call("ZADD", queue.inflight, now_ms, id)
      has_timed_out = true
    else
      -- Messages that were delivered together have the same sort time. Their order in the arguments breaks the tie.
      delivered = Record.undone_delivery(delivered, index)
      redis.call("HSET", messages, Record.delivery_field .. id, delivered)
      local returned = by_priority[priority] or {}
      returned[#returned + 1] = { id = id, place = Record.first_taken_us(delivered) }
      by_priority[priority] = returned
    end
  end
end
if has_timed_out then
  Due.process_by(queue, now_ms)
end

-- Requeue the collected messages.
for priority, returned in pairs(by_priority) do
  table.sort(returned, function(left, other)
    return left.place < other.place
  end)
  put_back_in_order(returned, priority)
end
WaitingConsumers.wake(queue)
return { OK, undelivered }
