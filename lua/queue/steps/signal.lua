--- queue.signal: store a signal for a job, and wake the job if it waits for it.
-- Promises: the first signal of a name stays for as long as the job exists, whether it comes before or during the wait. A signal
--   that comes after the timeout does not change the outcome of the wait.
-- KEYS: fence outcome queue
-- ARGV:
--   id: of the message
--   name: of the signal
--   data: JSON
-- Replies:
--   OK outcome:text: stored; or nothing was stored: duplicate, late (the wait has timed out) or ended (the job is finished, or is
--     being moved to another topic)
--   MESSAGE_UNKNOWN: there is no such message
-- Complexity: O(b + log m) with b bytes in the journal, about 1 MiB at most, and m delayed messages
--- @use lib/idempotency, queue/lib/due, queue/lib/job, queue/lib/journal, queue/lib/message, queue/lib/queue, queue/lib/record
local queue, early_reply = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local id, name, messages, now_ms = ARGV.id, ARGV.name, queue.messages, queue.now_ms
if redis.call("HEXISTS", messages, id) == 0 then
  return { MESSAGE_UNKNOWN }
end
local journal, reason = unpack(redis.call("HMGET", messages, journal_field .. id, reason_field .. id))
if is_finished(messages, id) or without_claim(reason) ~= "" and is_being_moved(queue, reason) then
  return { OK, "ended" }
end
journal = journal or ""
if find_entry(journal, signal_section, name) then
  return { OK, "duplicate" }
end
local _, state, until_ms = find_entry(journal, step_section, name)
if state == "timed_out" or state == "waiting" and until_ms > 0 and until_ms <= now_ms then
  return { OK, "late" }
end
local entry = journal_entry(signal_section, name, "sent", now_ms, 0, ARGV.data)
local refusal = refuse_entry(journal, signal_section, entry)
if refusal then
  return refusal
end
mark_jobs(queue)
redis.call("HSET", messages, journal_field .. id, (state == "waiting" and with_step_state(journal, name, "received") or journal) .. entry)
-- A delayed message with a reason is held back by a rate, and returns by itself.
if state == "waiting" and not reason and redis.call("ZADD", queue.delayed, "XX", "CH", now_ms, id) == 1 then
  wake_owner_by(queue, now_ms)
end
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, "stored" })
