--- queue.ack_consume: acknowledge delivered messages, and deliver the topic's next ones.
-- Promises: the same as queue.ack followed by queue.consume, atomically. With if_acked, nothing is delivered if nothing was
--   acknowledged. Capacity that the acknowledgement frees goes first to waiting consumers that a limit of the topic has
--   blocked.
-- KEYS: fence settings due messages ready inflight outcome? queue
-- ARGV:
--   max: maximum number of messages to deliver
--   visibility_ms: visibility timeout of the deliveries, ms
--   consumer: name of the consumer
--   overrides?: 1 = visibility_ms applies even if the topic has its own visibility timeout, empty = the topic's applies
--   if_acked?: 1 = deliver nothing if nothing was acknowledged, empty = deliver in any case
--   keeps_only_changes?: 1 = keep no outcome if nothing was acknowledged or delivered, empty = keep it in any case
--   results?: packed list with each message's result, as opaque bytes or empty; empty = no message has a result
--   id+: id of a message to acknowledge
--   delivery?+: attempt and time of its delivery, empty = the current one
--   generation?+: generation of its delivery, empty = the current one
-- Replies:
--   OK codes:text[] messages[id:text receipt:text attempt record:bytes]: codes is as in queue.ack, and messages as in
--     queue.consume. If the list of codes ends early, nothing is delivered
--   RECEIPT_EXPIRED (from queue/lib/delivery/receipt): code for one message: its visibility timeout has passed, or it was nacked
-- Complexity: O(n log f) with n messages acknowledged and delivered, at most 1000 each, and f in flight; processes as many
--   due messages as queue.consume

-- A busy consumer acknowledges its messages and asks for more in one request, which saves a round trip. This script never waits
-- for a message. An outcome is the stored result of a request with a request id, which a retry gets instead of running again.
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local Delivery = require("queue.lib.delivery.delivery")
local ProcessDue = require("queue.lib.delivery.process_due")
local Receipt = require("queue.lib.delivery.receipt")
local Take = require("queue.lib.delivery.take")
local Queue = require("queue.lib.storage.queue")

local installed, packed_settings = redis.call("GET", KEYS.fence), redis.call("GET", KEYS.settings)
-- The Redis key `flow` comes only with all others of the group `queue`, and `shared` only for a subscription.
local has_all_keys, is_subscription = KEYS.flow ~= nil, KEYS.shared ~= nil
local refusal = Fence.refusal(installed, ARGV.fence) or Queue.refuse_keys(packed_settings, has_all_keys, is_subscription)
if refusal then
  return refusal
end
local first_outcome, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if is_refused then
  return first_outcome
end
local generation = Receipt.generation_of(ARGV.fence)
local request = Take.new_request(tonumber(ARGV.max), ARGV.visibility_ms, ARGV.overrides, ARGV.consumer, generation)
local now_ms = tonumber(request.now_ms)
local plain = {
  messages = KEYS.messages,
  ready = KEYS.ready,
  inflight = KEYS.inflight,
  shared = KEYS.shared,
  now_ms = now_ms,
}
local codes_at = 2 -- an outcome is OK, the list of codes, and the deliveries
if first_outcome and type(first_outcome[codes_at]) ~= "table" then
  -- Scripts of data layout 2 stored this outcome. They put the codes directly after OK, and not in a nested list.
  local count = (#ARGV - FIRST.id + 1) / Delivery.stride
  local first_codes = { unpack(first_outcome, codes_at, codes_at + count - 1) }
  return Delivery.deliver_again(plain, first_outcome, codes_at + count, KEYS.outcome, { OK, first_codes })
elseif first_outcome then
  return Delivery.deliver_again(plain, first_outcome, codes_at + 1, KEYS.outcome, { OK, first_outcome[codes_at] })
end

-- The fast path is for a plain topic, which has had no settings, message options or waiting consumers (see
-- queue/lib/storage/queue). `due_at` is when the topic next needs background work. It must be in the future, so that no such work
-- is due now. It must also be no later than the new deliveries' timeout, so that it needs no update.
local due_at = tonumber(redis.call("ZSCORE", KEYS.due, KEYS.ready) or nil)
local is_special = packed_settings and packed_settings ~= Queue.plain_marker
local is_plain = not is_special and due_at and due_at > now_ms and due_at <= request.ends_at
if not is_plain and not has_all_keys then
  return { TOPIC_KEYS_WANTED, Queue.for_this_call }
end
local codes = {}
local reply, outcome = { OK, codes }, { OK, codes }
local acked
if is_plain then
  acked = Delivery.acknowledge(plain, ARGV, FIRST.id, generation, codes)
  if acked == 0 and ARGV.if_acked == "1" then
    return reply
  end
  Take.plainly(plain, request, reply, outcome)
else
  local queue = Queue.with_settings(KEYS.queue, packed_settings, now_ms)
  local end_acked = Delivery.ack_ender(queue, ARGV.results)
  acked = Delivery.acknowledge(queue, ARGV, FIRST.id, generation, codes, end_acked)
  if acked == 0 and ARGV.if_acked == "1" then
    return reply
  elseif acked == 0 then
    Memory.ignore_maxmemory(queue.due)
  end
  Delivery.after_acks(queue)
  -- Delivery.after_acks may have woken waiting consumers. A message is reserved for each, so the caller gets only what is left.
  due_at = ProcessDue.run_if_due(queue, tonumber(redis.call("ZSCORE", queue.due, queue.ready) or nil))
  local has_all_codes = FIRST.id + Delivery.stride * #codes > #ARGV
  if has_all_codes then
    Take.messages(queue, request, "", due_at, reply, outcome)
  end
end
local has_delivered = #outcome > codes_at
-- By default, the outcome is stored even if nothing has changed. The caller may go on to wait for messages, and a retry of its
-- request must not take additional ones.
if acked > 0 or has_delivered or ARGV.keeps_only_changes ~= "1" then
  Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, outcome)
end
return reply
