--- queue.ack: acknowledge delivered messages, which removes them from the topic or keeps them as finished.
-- Promises: a stale receipt acknowledges nothing (see queue/lib/delivery/receipt). A refusal for one message does not affect the
--   others. The next message of an ordering key becomes ready. If a limit of the topic blocked a waiting consumer, it is woken.
-- KEYS: fence settings messages inflight outcome? queue
-- ARGV:
--   results?: packed list with each message's result, as opaque bytes or empty; empty = no message has a result
--   id+: id of a message
--   delivery?+: attempt and time of its delivery, empty = the current one
--   generation?+: generation of its delivery, empty = the current one
-- Replies:
--   OK codes:text[]: for each message, OK or the code of its refusal, such as RECEIPT_EXPIRED. The list ends early after 200
--     messages in a topic with jobs, or at the read budget. Call again with the remaining messages
--   RECEIPT_EXPIRED (from queue/lib/delivery/receipt): code for one message: its visibility timeout has passed, or it was nacked
-- Complexity: O(n log f) with n messages, at most 1000, and f in flight

-- Called when a consumer has finished its work on messages. The arguments id, delivery and generation are the parts of the
-- delivery's receipt (see queue/lib/delivery/receipt). The read budget limits the bytes that one call reads
-- (see queue/lib/storage/read_budget).
local Clock = require("lib.clock")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Delivery = require("queue.lib.delivery.delivery")
local Queue = require("queue.lib.storage.queue")

local found = redis.call("MGET", KEYS.fence, KEYS.settings)
local installed, packed_settings = found[1], found[2]
if installed ~= ARGV.fence then
  return Fence.refusal(installed, ARGV.fence)
end
local is_special = packed_settings and packed_settings ~= Queue.plain_marker
-- The Redis key `flow` comes only with all others of the group `queue`, and `shared` only for a subscription.
local has_all_keys, is_subscription = KEYS.flow ~= nil, KEYS.shared ~= nil
if is_special or is_subscription then
  local refusal = Queue.refuse_keys(packed_settings, has_all_keys, is_subscription)
  if refusal then
    return refusal
  end
end
local has_request_id = ARGV.fingerprint ~= ""
if has_request_id then
  local early_reply = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
  if early_reply then
    return early_reply
  end
end
local current_generation = string.match(ARGV.fence, Fence.generation_pattern)
local now_digits = Clock.now_digits()
local reply = { OK } -- Delivery.acknowledge appends a code for each message

-- The fast path is for a plain topic, which has had no settings, message options or waiting consumers (see
-- queue/lib/storage/queue). There an acknowledgement only deletes the message, which needs two Redis keys.
if not is_special then
  local plain = { messages = KEYS.messages, inflight = KEYS.inflight, now_ms = now_digits }
  local acked_count = Delivery.acknowledge(plain, ARGV, FIRST.id, current_generation, reply)
  if acked_count > 0 and has_request_id then
    return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
  end
  return reply
end

-- In any other topic, an acknowledgement may also store a result, free an ordering key and wake consumers.
local queue = Queue.with_settings(KEYS.queue, packed_settings, now_digits + 0)
local end_acked = Delivery.ack_ender(queue, ARGV.results)
local acked_count = Delivery.acknowledge(queue, ARGV, FIRST.id, current_generation, reply, end_acked)
if acked_count == 0 then
  return reply
end
Delivery.after_acks(queue)
if has_request_id then
  return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
end
return reply
