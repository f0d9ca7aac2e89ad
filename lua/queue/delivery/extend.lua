--- queue.extend: extend the visibility timeout of a delivery.
-- Promises: the visibility timeout ends visibility_ms from now by Redis time, or later if more time was left, so a late
--   extension does not undo another one. The time is not added to what was left. The timeout ends at most 12 hours after the
--   delivery.
-- KEYS: fence settings messages inflight outcome? shared?
-- ARGV:
--   id: of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   visibility_ms: minimum remaining time from now, ms
--   progress?: replaces the progress of the message, opaque bytes; empty = it stays
-- Replies:
--   OK left_ms is_cancelling?: the message stays invisible for this long from now; is_cancelling = 1 if its cancellation was
--     requested
--   EXTENSION_TOO_LONG most_ms: refused: most_ms is the longest extension that is still possible
-- Complexity: O(log f) with f in flight
--- @use lib/clock, lib/fence, lib/idempotency, lib/memory, limits, queue/lib/delivery/receipt, queue/lib/storage/job_record
--- @use queue/lib/storage/queue, queue/lib/storage/record
local found = redis.call("MGET", KEYS.fence, KEYS.settings)
local refusal = refuse_fence(found[1], ARGV.fence) or refuse_keys(found[2], true, KEYS.shared)
if refusal then
  return refusal
end
local first_outcome, is_refused = find_outcome(KEYS.outcome, ARGV.fingerprint)
if is_refused then
  return first_outcome
end
local id, now_ms = ARGV.id, redis_now_ms()
local queue = { messages = KEYS.messages, inflight = KEYS.inflight, now_ms = now_ms }
local code, delivered, ends_at = look_up_receipt(queue, id, ARGV.delivery, ARGV.generation, generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
-- Searching the settings costs less than unpacking them.
local may_be_job = found[2] and string.find(found[2], "has_jobs", 1, true)
local is_cancelling
if may_be_job then
  is_cancelling = read_job(queue.messages, id).is_cancelled and 1
end
-- This check comes after the look-up of the first outcome: a retry must not report a delivery as extended if it has timed out
-- since.
if first_outcome then
  return { OK, first_outcome[2] or math.floor(ends_at - now_ms), is_cancelling } -- layout 2 did not keep the time
end
local wanted_at = now_ms + ARGV.visibility_ms
local latest = delivered_ms(delivered) + delivery_total_ms_max
if wanted_at > latest then
  return { EXTENSION_TOO_LONG, math.max(latest - now_ms, 0) }
end
ignore_maxmemory(queue.messages)
if wanted_at > ends_at then
  redis.call("ZADD", queue.inflight, wanted_at, id)
end
if ARGV.progress ~= "" then
  mark_jobs(with_settings({ settings = KEYS.settings }, found[2], now_ms))
  redis.call("HSET", queue.messages, progress_field .. id, ARGV.progress)
end
local left_ms = math.floor(math.max(wanted_at, ends_at) - now_ms)
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, left_ms, is_cancelling })
