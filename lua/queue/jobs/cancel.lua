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
--- @use lib/idempotency, lib/memory, queue/lib/delivery/ending, queue/lib/delivery/waiting_consumers, queue/lib/storage/job_record
--- @use queue/lib/storage/message, queue/lib/storage/queue, queue/lib/storage/record
local queue, early_reply = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local id, messages = ARGV.id, queue.messages
if redis.call("HEXISTS", messages, id) == 0 then
  return { MESSAGE_UNKNOWN }
end
local job = read_job(messages, id)
if job.state then
  return { OK, job.state }
end
local reason = redis.call("HGET", messages, reason_field .. id)
-- Another topic may have it already. A claim without a reason only holds a message back for its rate.
if without_claim(reason) ~= "" and is_being_moved(queue, reason) then
  return { OK, "dead" }
end
ignore_maxmemory(queue.due)
local state = cancel_message(queue, id, job)
wake_consumers(queue)
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, state })
