--- queue.signal: store a signal for a job, and wake the job if it waits for it.
-- Promises: the first signal of a name stays for as long as the job exists, whether it comes before or during the wait. A signal
--   that comes after the timeout does not change the outcome of the wait. Of concurrent sleeps and waits, at most the first
--   that is ready ends, because its outcome may make the job cancel the others. queue.suspend finds the signal later.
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
--- @use lib/idempotency, lib/memory, queue/lib/jobs/job, queue/lib/steps/journal_entry, queue/lib/steps/journal_pages
--- @use queue/lib/steps/open_calls, queue/lib/storage/due, queue/lib/storage/message, queue/lib/storage/queue, queue/lib/storage/record
local queue, early_reply = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local id, name, messages, now_ms = ARGV.id, ARGV.name, queue.messages, queue.now_ms
if redis.call("HEXISTS", messages, id) == 0 then
  return { MESSAGE_UNKNOWN }
end
local reason = redis.call("HGET", messages, reason_field .. id)
if is_finished(messages, id) or without_claim(reason) ~= "" and is_being_moved(queue, reason) then
  return { OK, "ended" }
end
local journal = open_journal(queue, id)
if find_entry(text_of(journal), signal_section, name) then
  return { OK, "duplicate" }
end
-- After the timeout of a wait with a list of signals, a later wait may still ask for this one.
local open_waits, is_late = {}, false
local steps = entries_in(text_of(journal), step_section)
for _, call in ipairs(has_concurrent_waits(journal) and entries_in(text_of(journal), open_section) or {}) do
  steps[#steps + 1] = call
end
for _, step in ipairs(steps) do
  local _, state, until_ms, value_at = parse_entry(step)
  if (state == "waiting" or state == "timed_out") and awaits(step, name) then
    if state == "waiting" and (until_ms == 0 or until_ms > now_ms) then
      open_waits[#open_waits + 1] = step
    else
      is_late = is_late or value_at > #step
    end
  end
end
if is_late and not open_waits[1] then
  return { OK, "late" }
end
local signal = journal_entry(signal_section, name, "sent", now_ms, 0, ARGV.data)
local refusal = add_entries(journal, signal_section, { signal })
if refusal then
  return refusal
end

-- Whether the job has had no run and no outcome since it was suspended for its open calls.
local function is_still_suspended()
  local suspended_ms = stored_ms_of(open_text_of(journal))
  local delivered = redis.call("HGET", messages, delivery_field .. id) or ""
  if suspended_ms ~= tonumber(delivered_ms(delivered)) or redis.call("ZSCORE", queue.inflight, id) then
    return false
  end
  for _, step in ipairs(steps) do
    local _, state, woken_ms = parse_entry(step)
    if state == "children" and woken_ms >= suspended_ms then
      return false
    end
  end
  return true
end

ignore_maxmemory(queue.messages)
if not has_concurrent_waits(journal) then
  for _, wait in ipairs(open_waits) do
    set_step_state(journal, wait, "received")
  end
elseif open_waits[1] and is_still_suspended() then
  local calls, dropped = read_open_calls(journal)
  local _, position, state = first_ready(calls, text_of(journal) .. signal)
  conclude_call(journal, calls, dropped, position, state) -- if the journal is full, queue.suspend reports that to the job
end
save_journal(journal)
-- A delayed message with a reason is held back by a rate, and returns by itself.
if open_waits[1] and not reason and redis.call("ZADD", queue.delayed, "XX", "CH", now_ms, id) == 1 then
  wake_owner_by(queue, now_ms)
end
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, "stored" })
