--- queue.nack: requeue a delivered message, or make it a dead letter.
-- Promises: the message is delivered again, at once or after a delay. This delivery counts, unless `uncounted` is set. After
--   max_deliveries deliveries, or if a reason is given, the message becomes a dead letter. Messages of an ordering key stay in
--   order. The last reported error is kept with the message until the message is gone. A message whose cancellation was
--   requested ends as cancelled.
-- KEYS: fence outcome queue
-- ARGV:
--   id: of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   delay_ms: how long it stays invisible first, ms
--   backs_off?: 1 = the topic's back-off, if it has one, replaces delay_ms; empty = delay_ms applies
--   reason?: why it becomes a dead letter, empty = it is requeued
--   uncounted?: 1 = this delivery does not count as an attempt, empty = it does
--   error?: description of the error, without a <nul>, empty = none
--   traceback?: kept if the message becomes a dead letter, empty = none
-- Replies:
--   OK state:text delay_ms: ready, delayed, dead, expired or cancelled
-- Complexity: O(log m) with m messages of the topic that are delayed, in flight, dead or have attributes
--- @use lib/idempotency, limits, queue/lib/delivery/ending, queue/lib/delivery/poison_messages, queue/lib/delivery/receipt
--- @use queue/lib/delivery/subscription, queue/lib/delivery/waiting_consumers, queue/lib/jobs/job, queue/lib/steps/journal
--- @use queue/lib/storage/due, queue/lib/storage/last_errors, queue/lib/storage/memory_reserve, queue/lib/storage/message
--- @use queue/lib/storage/queue, queue/lib/storage/record
local queue, early_reply = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local id, reason, now_ms, config = ARGV.id, ARGV.reason, queue.now_ms, queue.config
local code, delivered = look_up_receipt(queue, id, ARGV.delivery, ARGV.generation, generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
local is_uncounted, error_text = ARGV.uncounted == "1", ARGV.error
local attempt = attempt_of(delivered) - (is_uncounted and 1 or 0)
-- A worker that sends a nack has not vanished, even if it reports no error.
local replaces_error = error_text ~= "" or (not is_uncounted and has_vanished(delivered))

-- The delay doubles with each delivery, up to a maximum. Jitter takes up to the given percentage off, so that messages that
-- failed together do not come back together. The jitter depends on the id and not on chance, so that replicas agree.
local function back_off()
  local delay_ms = math.min(config.backoff_ms * 2 ^ math.min(attempt - 1, 30), config.backoff_max_ms or backoff_max_ms_default)
  local part = tonumber(string.sub(redis.sha1hex(id .. delivered), 1, 6), 16) / 16 ^ 6
  return math.floor(delay_ms * (1 - (config.backoff_jitter or 0) / 100 * part))
end

local priority, expires_at, key = attributes_of_delivery(delivered)
local delay_ms = ARGV.backs_off == "1" and config.backoff_ms and back_off() or tonumber(ARGV.delay_ms)
local state = "ready"
if config.has_jobs and (error_text ~= "" or reason ~= "") then
  journal_error(queue, id, attempt_of(delivered), error_text ~= "" and error_text or reason)
end
redis.call("ZREM", queue.inflight, id)
if is_uncounted or replaces_error then
  local updated = replaces_error and with_error(delivered, error_text) or delivered
  redis.call("HSET", queue.messages, delivery_field .. id, with_attempt(updated, attempt))
end
if is_cancelled(queue, id) then
  state = "cancelled"
elseif expires_at > 0 and expires_at <= now_ms and reason == "" then
  state = "expired"
elseif reason ~= "" or attempt >= (config.max_deliveries or max_deliveries_default) then
  state, reason = "dead", reason ~= "" and reason or "max_deliveries"
end
if state ~= "ready" then
  local finish = state == "dead" and bury or end_message -- in one statement, so that the script has one copy of end_job
  finish(queue, id, state == "dead" and reason or state, key)
  if state == "dead" and ARGV.traceback ~= "" then
    redis.call("HSET", queue.messages, traceback_field .. id, ARGV.traceback)
  end
elseif delay_ms > 0 then
  state = "delayed"
  shrink_reserve(queue.messages, id)
  redis.call("ZADD", queue.delayed, now_ms + delay_ms, id)
  wake_owner_by(queue, now_ms + delay_ms)
else
  make_ready_from_now(queue, id, priority, true)
end
if error_text ~= "" and state ~= "cancelled" or state == "dead" then
  record_error(queue, id, delivered, error_text ~= "" and error_text or reason)
end
record_use(queue)
wake_consumers(queue)
local reply = { OK, state, state == "delayed" and delay_ms or 0 }
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
