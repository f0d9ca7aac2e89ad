--- queue.undeliver: requeue deliveries whose response was lost, or whose message the consumer has not started.
-- Promises: the messages are ready again at their former places, and these deliveries are not counted. Deliveries that were
--   sent again in reply to a retry of the request stay. A later retry counts as a new request. Cancelled and expired
--   messages end instead: up to 200 in this call, and the others time out, so that the owner ends them.
-- KEYS: fence outcome queue
-- ARGV:
--   caller?: caller that did not receive the deliveries, hexadecimal; it counts once, however often this call is sent
--   id+: id of a message
--   delivery+: attempt and time of its delivery
--   generation+: generation of its delivery
-- Replies:
--   OK undelivered: number of messages requeued
-- Complexity: O(n log f) with n messages, at most 1000, and f in flight; examines 100 messages of each priority
-- Retry: safe without a fingerprint, or with the same caller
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
Memory.ignore_maxmemory(queue.due)

-- With a request id, retries may have got the same deliveries. These are requeued only when all responses are lost.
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

-- The id at this index, from 0, among the ready messages of a priority.
local function ready_at(at, priority)
  if priority == 0 then
    return redis.call("LINDEX", queue.ready, at)
  end
  local from = (Limits.priority_max - priority) * Scores.band_width
  local to = "(" .. string.format("%.0f", from + Scores.band_width)
  return redis.call("ZRANGEBYSCORE", queue.urgent, from, to, "LIMIT", at, 1)[1]
end

-- The first ids of one priority that came back earlier and had left the head before `place`. The id of a removed message keeps
-- its position among its neighbours.
local function returned_before(place, priority)
  local first, is_removed = {}, Message.tombstone_reader(queue.removed)
  local function is_before(id)
    if priority == 0 and is_removed(id) then
      return true
    end
    local delivered = redis.call("HGET", messages, Record.delivery_field .. id)
    return delivered and Record.first_taken_us(delivered) < place
  end
  local id = ready_at(0, priority)
  while id and #first < scan_max and is_before(id) do
    first[#first + 1] = id
    id = ready_at(#first, priority)
  end
  return first
end

-- Puts messages of one priority back in the order of their places, among those that came back earlier. A message's place is
-- the time when it first left the head. The earlier ones are taken out, and both lists are merged onto the head, last one first.
local function put_back_in_order(returned, priority)
  local first = returned_before(returned[#returned].place, priority)
  if #first > 0 and priority == 0 then
    redis.call("LPOP", queue.ready, #first)
  elseif #first > 0 then
    redis.call("ZREM", queue.urgent, unpack(first, 1, math.min(#first, scan_max)))
  end
  local at = #returned
  for other = #first, 1, -1 do
    local delivered = redis.call("HGET", messages, Record.delivery_field .. first[other])
    while at > 0 and delivered and returned[at].place > Record.first_taken_us(delivered) do
      Message.make_ready(queue, returned[at].id, priority, true)
      at = at - 1
    end
    Message.make_ready(queue, first[other], priority, true)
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
      -- This call has ended enough messages. The delivery times out now, so the partition owner ends this one.
      redis.call("ZADD", queue.inflight, now_ms, id)
      has_timed_out = true
    else
      -- Messages that were taken together have the same place: the order in which they are named decides.
      delivered = Record.undone_delivery(delivered, index)
      redis.call("HSET", messages, Record.delivery_field .. id, delivered)
      local returned = by_priority[priority] or {}
      returned[#returned + 1] = { id = id, place = Record.first_taken_us(delivered) }
      by_priority[priority] = returned
    end
  end
end
if has_timed_out then
  Due.wake_owner_by(queue, now_ms)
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
