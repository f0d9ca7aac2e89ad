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
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local Limits = require("limits")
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
local messages, now_ms, scan_max, callers_bytes_max = queue.messages, queue.now_ms, 100, 1000

-- Whether the first delivery of this call is in the outcome. If not, the outcome belongs to a later retry of the request.
local function has_these_deliveries(outcome, from)
  for at = from, #outcome, 2 do
    if outcome[at] == ARGV[FIRST.id] then
      return outcome[at + 1] == ARGV[FIRST.delivery]
    end
  end
  return false
end

-- Deletes the first outcome of the request, or removes one retry from it. Returns whether these deliveries may be requeued.
local function revoke_outcome()
  local packed = redis.call("GET", KEYS.outcome)
  local kept = packed and cmsgpack.unpack(packed)
  if not kept or kept[Idempotency.fingerprint_at] ~= ARGV.fingerprint then
    return false
  end
  local first_outcome = kept[Idempotency.reply_at]
  -- The outcome ends with the id and delivery of each message. In that of queue.ack_consume, the codes of the acknowledged
  -- messages come first.
  local has_codes = type(first_outcome[2]) == "table"
  local deliveries_at = has_codes and 3 or 2
  if not has_these_deliveries(first_outcome, deliveries_at) then
    return false
  end
  local times_repeated, callers_gone = kept[Idempotency.repeats_at] or 0, kept[Idempotency.callers_gone_at] or ""
  if ARGV.caller ~= "" and string.find(callers_gone, ARGV.caller, 1, true) then
    return false
  end
  if times_repeated > 0 then
    -- Only the last callers are remembered. A call is sent again within seconds.
    kept[Idempotency.repeats_at] = times_repeated - 1
    kept[Idempotency.callers_gone_at] = string.sub(callers_gone, -callers_bytes_max) .. " " .. ARGV.caller
  else
    kept[Idempotency.reply_at] = { unpack(first_outcome, 1, deliveries_at - 1) }
  end
  -- The outcome of queue.consume has only its deliveries.
  if #kept[Idempotency.reply_at] > 1 then
    redis.call("SET", KEYS.outcome, cmsgpack.pack(kept), "KEEPTTL")
  else
    redis.call("DEL", KEYS.outcome)
  end
  return times_repeated == 0
end

Memory.ignore_maxmemory(queue.due)
if ARGV.fingerprint ~= "" and not revoke_outcome() then
  return { OK, 0 }
end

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

-- Puts messages of one priority back in the order of their places, among those that came back earlier.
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

local undelivered, ended, has_timed_out, by_priority, current = 0, 0, false, {}, Receipt.generation_of(ARGV.fence)
local count = math.min((#ARGV - FIRST.id + 1) / Delivery.stride, Limits.consume_batch_max)
for index = 0, count - 1 do
  local offset = Delivery.stride * index
  local id, delivery, generation = ARGV[FIRST.id + offset], ARGV[FIRST.delivery + offset], ARGV[FIRST.generation + offset]
  local code, delivered = Receipt.look_up(queue, id, delivery, generation, current)
  if code == OK then
    local priority, expires_at, key = Record.attributes_of_delivery(delivered)
    local how = Job.is_cancelled(queue, id) and "cancelled" or expires_at > 0 and expires_at <= now_ms and "expired"
    redis.call("ZREM", queue.inflight, id)
    undelivered = undelivered + 1
    if how and ended < Limits.jobs_at_once_max and ReadBudget.has_room(queue) then
      ended = ended + 1
      Ending.end_message(queue, id, how, key)
    elseif how then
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
for priority, returned in pairs(by_priority) do
  table.sort(returned, function(left, other)
    return left.place < other.place
  end)
  put_back_in_order(returned, priority)
end
WaitingConsumers.wake(queue)
return { OK, undelivered }
