--- queue.extend: extend the visibility timeout of a delivery.
-- Promises: the visibility timeout ends visibility_ms from now by Redis time. It is never shortened, so a late extension does
--   not undo another one. It ends at most 12 hours after the delivery.
-- KEYS: fence settings messages inflight outcome? shared?
-- ARGV:
--   id: id of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   visibility_ms: minimum remaining time from now, ms
--   progress?: new progress report of the message, opaque bytes; empty = keep the old one
-- Replies:
--   OK left_ms is_cancelling?: the message stays invisible for left_ms from now. is_cancelling = 1 if its cancellation was
--     requested
--   EXTENSION_TOO_LONG most_ms: refused: most_ms is the longest extension that is still possible
--   RECEIPT_EXPIRED (from queue/lib/delivery/receipt): refused: the visibility timeout has passed, or the delivery was nacked
-- Complexity: O(log f) with f in flight

-- Called by a consumer that is still working on a message. The reply also lets it find out that the job should stop. The
-- arguments id, delivery and generation are the parts of the delivery's receipt (see queue/lib/delivery/receipt).
local Clock = require("lib.clock")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local Limits = require("limits")
local Receipt = require("queue.lib.delivery.receipt")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local found = redis.call("MGET", KEYS.fence, KEYS.settings)
local installed, packed_settings = found[1], found[2]
local refusal = Fence.refusal(installed, ARGV.fence) or Queue.refuse_keys(packed_settings, true, KEYS.shared)
if refusal then
  return refusal
end
local first_outcome, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if is_refused then
  return first_outcome
end
local id, now_ms = ARGV.id, Clock.now_ms()
local queue = { messages = KEYS.messages, inflight = KEYS.inflight, now_ms = now_ms }
local code, delivered, ends_at = Receipt.look_up(queue, id, ARGV.delivery, ARGV.generation, Receipt.generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
-- Only a topic with jobs can have a cancellation request. Searching the packed settings costs less than unpacking them.
local may_be_job = packed_settings and string.find(packed_settings, "has_jobs", 1, true)
local is_cancelling
if may_be_job then
  is_cancelling = JobRecord.read(queue.messages, id).is_cancelled and 1
end
-- A retry gets the result of its first call only here, after the receipt was checked. Otherwise it could report a delivery as
-- extended that has timed out since.
if first_outcome then
  local first_left_ms = first_outcome[2] -- missing if scripts of data layout 2 stored the outcome
  return { OK, first_left_ms or math.floor(ends_at - now_ms), is_cancelling }
end
local wanted_at = now_ms + ARGV.visibility_ms
local latest = Record.delivered_ms(delivered) + Limits.delivery_total_ms_max
if wanted_at > latest then
  return { EXTENSION_TOO_LONG, math.max(latest - now_ms, 0) }
end
Memory.ignore_maxmemory(queue.messages)
if wanted_at > ends_at then
  redis.call("ZADD", queue.inflight, wanted_at, id)
end
if ARGV.progress ~= "" then
  Queue.mark_jobs(Queue.with_settings({ settings = KEYS.settings }, packed_settings, now_ms))
  redis.call("HSET", queue.messages, Record.progress_field .. id, ARGV.progress)
end
local left_ms = math.floor(math.max(wanted_at, ends_at) - now_ms)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, left_ms, is_cancelling })
