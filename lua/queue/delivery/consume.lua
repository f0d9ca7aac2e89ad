--- queue.consume: deliver the next messages of a topic, or wait for one.
-- Promises: a delivered message is invisible until its visibility timeout has passed by Redis time. Unless it was acknowledged,
--   it is then delivered again, or becomes a dead letter after max_deliveries deliveries. Higher priorities come first, and
--   within a priority the oldest message. A message that is reserved for a woken consumer is not given to another.
-- KEYS: fence settings due messages ready inflight outcome? queue
-- ARGV:
--   max: maximum number of messages
--   visibility_ms: visibility timeout of the deliveries, ms
--   consumer: name of the consumer
--   overrides?: 1 = visibility_ms applies even if the topic has its own visibility timeout, empty = the topic's applies
--   consumer_id?: session:number of a consumer that waits, empty = it does not wait
--   session_ms=0: how long the consumer stays in the wait queue if there is no message, ms; 0 = it does not join the wait queue
-- Replies:
--   OK messages[id:text receipt:text attempt record:bytes]: the deliveries, if any. receipt is generation.attempt.time.id.
--     attempt is negative if the message should be handled alone (see queue/lib/delivery/poison_messages).
--     record has the publish time, any attributes and the payload (see queue/lib/storage/record)
-- Complexity: O(n log f) with n = max, at most 1000, and f in flight; processes at most 1000 timed-out deliveries
--   and 100 due messages of each other kind

-- A script cannot block. To wait, a consumer joins the topic's wait queue and gets an empty reply. A later publish wakes its
-- node, which calls this script again (see queue/lib/delivery/waiting_consumers).
--
-- The script tries two fast paths before the general one. Only the general path does the topic's due work, such as requeueing
-- timed-out deliveries and ending delays. The topic's score in KEYS.due is the time at which such work is next due.
local Clock = require("lib.clock")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Delivery = require("queue.lib.delivery.delivery")
local ProcessDue = require("queue.lib.delivery.process_due")
local Receipt = require("queue.lib.delivery.receipt")
local Take = require("queue.lib.delivery.take")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local found = redis.call("MGET", KEYS.fence, KEYS.settings)
local installed, packed_settings = found[1], found[2]
if installed ~= ARGV.fence then
  return Fence.refusal(installed, ARGV.fence)
end

-- The first fast path delivers one message of a topic with no configured settings. It comes before the functions that the other
-- paths need, because defining those costs more than this whole path.
local consumer_id = ARGV.consumer_id
-- A topic with empty settings may have waiting consumers, and messages with attributes such as a priority. Checking for those
-- needs all Redis keys of the queue, which were sent if KEYS.flow is there. KEYS.shared is sent only for a subscription.
local has_empty_settings = packed_settings == Queue.empty_settings and KEYS.flow and not KEYS.shared
-- A plain list is a topic that has had neither waiting consumers nor messages with attributes.
local wants_one_plain = ARGV.max == "1"
  and (has_empty_settings or (packed_settings == Queue.plain_list_settings and consumer_id == ""))
local is_new_request = wants_one_plain and (ARGV.fingerprint == "" or redis.call("EXISTS", KEYS.outcome) == 0)
local due_score = is_new_request and redis.call("ZSCORE", KEYS.due, KEYS.ready)
if due_score and due_score ~= "inf" then
  local now_ms, us = Clock.now_digits()
  local ends_at = now_ms + ARGV.visibility_ms
  -- The due time must be in the future, so that no work is due now. It must also be no later than this delivery's timeout, so
  -- that it needs no update. The score is a string, and subtraction converts it without a call of tonumber.
  local may_take = due_score - now_ms > 0 and due_score - ends_at <= 0
  if may_take and has_empty_settings then
    may_take = WaitingConsumers.may_take_head(KEYS.waiting_consumers, KEYS.urgent, KEYS.removed, consumer_id, now_ms)
  end
  local id = may_take and redis.call("LPOP", KEYS.ready)
  if id then
    local stored = redis.call("HMGET", KEYS.messages, id, Record.delivery_field .. id)
    local record, previous_delivery = stored[1], stored[2]
    local priority, key
    local expires_at = 0
    if has_empty_settings and record then
      priority, expires_at, key = Record.attributes_of(record)
    end
    if has_empty_settings and (previous_delivery or expires_at > 0) then
      -- The message may have expired, or may have to be delivered alone. Put it back, and let the general path decide.
      redis.call("LPUSH", KEYS.ready, id)
    elseif record then
      local generation = Receipt.generation_of(ARGV.fence)
      local delivery_record, delivery, attempt =
        Record.begin_delivery(previous_delivery, now_ms, us, ARGV.consumer, generation, priority, 0, key)
      if consumer_id ~= "" then
        redis.call("ZREM", KEYS.waiting_consumers, consumer_id)
      end
      redis.call("HSET", KEYS.messages, Record.delivery_field .. id, delivery_record)
      redis.call("ZADD", KEYS.inflight, ends_at, id)
      if ARGV.fingerprint ~= "" then
        Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, Take.outcome_of_one(id, delivery))
      end
      return { OK, id, Receipt.build(generation, delivery, id), attempt, record }
    end
    -- An id without a record is left over from a partial loss of data. The paths below take the next message.
  elseif may_take and consumer_id == "" then
    return { OK } -- the topic is empty, and the consumer does not wait
  end
end

-- Check that the call has the Redis keys that the topic needs. Then reply to a retry with the deliveries of its first call.
local has_settings = packed_settings and packed_settings ~= Queue.plain_list_settings
if has_settings or KEYS.shared then
  local refusal = Queue.refuse_keys(packed_settings, KEYS.flow, KEYS.shared)
  if refusal then
    return refusal
  end
end
local generation = Receipt.generation_of(ARGV.fence)
local reply = { OK }
local outcome -- what is kept for a retry; nil without a request id
local request = Take.new_request(ARGV.max, ARGV.visibility_ms, ARGV.overrides, ARGV.consumer, generation)
if ARGV.fingerprint ~= "" then
  local first_outcome, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
  if is_refused then
    return first_outcome
  end
  if first_outcome then
    -- An earlier copy of this request got the messages. Leave the wait queue, and wake the next consumer.
    if consumer_id ~= "" then
      if not KEYS.flow then
        return { TOPIC_KEYS_WANTED, Queue.for_this_call }
      end
      WaitingConsumers.settle(Queue.with_settings(KEYS.queue, packed_settings, request.now_ms + 0), consumer_id, 0, false)
    end
    local queue = { messages = KEYS.messages, inflight = KEYS.inflight, shared = KEYS.shared, now_ms = request.now_ms }
    local deliveries_at = 2 -- in the stored outcome, the deliveries follow the reply code
    return Delivery.deliver_again(queue, first_outcome, deliveries_at, KEYS.outcome, reply)
  end
  outcome = { OK }
end

-- The second fast path delivers any number of messages of a plain list, under the same condition on the due time.
due_score = redis.call("ZSCORE", KEYS.due, KEYS.ready)
local is_plain = not has_settings and consumer_id == "" and due_score
if is_plain and due_score - request.now_ms > 0 and due_score - request.ends_at <= 0 then
  local queue = { messages = KEYS.messages, ready = KEYS.ready, inflight = KEYS.inflight }
  local taken = Take.plainly(queue, request, reply, outcome)
  if taken > 0 and outcome then
    Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, outcome)
  end
  return reply
end

-- The general path needs all Redis keys of the queue. If KEYS.flow is missing, the caller has sent only the first few.
if not KEYS.flow then
  return { TOPIC_KEYS_WANTED, Queue.for_this_call }
end
local queue = Queue.with_settings(KEYS.queue, packed_settings, request.now_ms + 0)
local due_at = ProcessDue.run_if_due(queue, tonumber(due_score or nil))
local taken = Take.messages(queue, request, consumer_id, due_at, reply, outcome)
WaitingConsumers.settle(queue, consumer_id, tonumber(ARGV.session_ms) or 0, taken > 0)
if taken > 0 and outcome then
  Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, outcome)
end
return reply
