--- queue.cancel: end a message, whatever its state.
-- Promises: no delivery of a cancelled message begins. One that is in flight stays there, and keeps its slot of the ordering
--   key, until it is acknowledged, is nacked or times out. The nodes are notified of its consumer.
-- KEYS: fence outcome queue
-- ARGV:
--   id: of the message
-- Replies:
--   OK state:text: cancelled; cancelling for a message in flight; else the state of a message that had ended before
--   MESSAGE_UNKNOWN: there is no such message
-- Complexity: O(log m) with m messages of the topic
--- @use lib/idempotency, lib/memory, queue/lib/delivery/ending, queue/lib/delivery/waiting_consumers, queue/lib/jobs/job
--- @use queue/lib/storage/due, queue/lib/storage/message, queue/lib/storage/queue, queue/lib/storage/record
--- @use queue/lib/storage/scores
local queue, early_reply = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local id, messages = ARGV.id, queue.messages
if redis.call("HEXISTS", messages, id) == 0 then
  return { MESSAGE_UNKNOWN }
end
local job = read_packed(messages, job_field .. id)
if job.state then
  return { OK, job.state }
end
local delivered, reason = unpack(redis.call("HMGET", messages, delivery_field .. id, reason_field .. id))
-- Another topic may have it already. A claim without a reason only holds a message back for its rate.
if without_claim(reason) ~= "" and is_being_moved(queue, reason) then
  return { OK, "dead" }
end
ignore_maxmemory(queue.due)
local state = "cancelled"
if tonumber(redis.call("ZSCORE", queue.inflight, id) or 0) > queue.now_ms then
  local consumer = consumer_of(delivered or "")
  state, job.is_cancelled = "cancelling", true
  mark_jobs(queue)
  redis.call("HSET", messages, job_field .. id, cmsgpack.pack(job))
  redis.call("ZADD", queue.expiring, cancelling_score(consumer), id)
  notify_cancel(queue, consumer)
else
  discard(queue, id, "cancelled")
  wake_consumers(queue)
  -- The owner of the partition deletes an empty topic, and deletes a list that has only ids of removed messages.
  wake_owner_by(queue, queue.now_ms)
end
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, state })
