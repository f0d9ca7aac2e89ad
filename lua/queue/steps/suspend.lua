--- queue.suspend: let a delivered job sleep or wait for a signal, a retry or children, or find that this step is over.
-- Promises: the first call with a name sets the end of the sleep, or the timeout and the signals. If the step is not over, the
--   delivery ends in the same call, so no signal is missed. It does not count as an attempt, and the job is delayed and keeps its
--   slot of the ordering key. A job that has expired, or whose cancellation was requested, ends instead. A step that is over keeps
--   its outcome. The job also wakes for the next attempt of any step, and to check the children of any step.
-- KEYS: fence outcome queue
-- ARGV:
--   id: of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   name: of the step
--   state: sleeping or waiting; retrying or children for a step that is stored
--   duration_ms?: of the sleep, until the timeout, or until children are checked, ms; empty = no timeout
--   signals?: the signals of which the oldest ends the wait, as in queue/lib/steps/journal_entry; empty = the one with the name
--     of the step
--   nested?: 1 = the step runs inside another step
-- Replies:
--   OK is_suspended entry:bytes signal:bytes: is_suspended = 1 if the delivery has ended; the step and the signal that it has
--     received, if any (see queue/lib/steps/journal_entry). The step may be an earlier one of this name and of another kind, and is
--     empty if it had to be stored
-- Complexity: O(b + log m) with b bytes in the journal, about 1 MiB at most, and m delayed messages
--- @use lib/idempotency, lib/memory, limits, queue/lib/delivery/ending, queue/lib/delivery/receipt
--- @use queue/lib/delivery/subscription, queue/lib/delivery/waiting_consumers, queue/lib/jobs/job, queue/lib/steps/child_checks
--- @use queue/lib/steps/journal_entry, queue/lib/steps/journal_pages, queue/lib/storage/due, queue/lib/storage/queue
--- @use queue/lib/storage/record
local queue, early_reply = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local id, name, now_ms = ARGV.id, ARGV.name, queue.now_ms
local code, delivered = look_up_receipt(queue, id, ARGV.delivery, ARGV.generation, generation_of(ARGV.fence))
if code ~= OK then
  return { code }
elseif not delivered then
  return { RECEIPT_SUPERSEDED } -- Redis has lost the record of the delivery
end
local journal = open_journal(queue, id)
local entry, signal = find_entry(text_of(journal), step_section, name), nil
local is_new = not entry
if is_new and (ARGV.state == "retrying" or ARGV.state == "children") then
  return { OK, 0, "", "" }
elseif is_new then
  local ends_at = ARGV.duration_ms ~= "" and now_ms + ARGV.duration_ms or 0
  entry = step_entry(name, ARGV.state, now_ms, ends_at, ARGV.signals, ARGV.nested == "1")
  local refusal = add_entries(journal, step_section, { entry })
  if refusal then
    return refusal
  end
end
local _, state, until_ms = parse_entry(entry)
-- A signal that comes during the wait ends it in queue.signal.
if state == "received" or is_new and state == "waiting" then
  signal = signal_of(text_of(journal), entry)
end
if state ~= ARGV.state or state == "retrying" and until_ms <= now_ms then
  return { OK, 0, entry, signal or "" }
end

ignore_maxmemory(queue.messages)
if state == "children" then
  until_ms = now_ms + (tonumber(ARGV.duration_ms) or children_check_ms_max)
elseif signal or until_ms > 0 and until_ms <= now_ms then
  state = signal and "received" or state == "waiting" and "timed_out" or "slept"
  entry = set_step_state(journal, entry, state)
  save_journal(journal)
  return { OK, 0, entry, signal or "" }
elseif is_new then
  save_journal(journal)
end

-- When the open steps in this state next need a run. A time before this run began does not count: the job no longer calls that
-- step, and would never rest.
local function earliest_due(open_state)
  local text, earliest, at = text_of(journal), math.huge, 1
  for _ = 1, steps_max do
    local stored_ms, due_ms
    at, stored_ms, due_ms = next_in_state(text, open_state, at)
    if not at then
      break
    end
    if due_ms and due_ms - delivered_ms(delivered) >= 0 then
      earliest = math.min(earliest, due_ms)
    elseif due_ms and open_state == "children" then
      earliest = math.min(earliest, periodic_check_at(now_ms, stored_ms))
    end
  end
  return earliest
end

local _, expires_at, key = attributes_of_delivery(delivered)
redis.call("ZREM", queue.inflight, id)
redis.call("HSET", queue.messages, delivery_field .. id, with_attempt(delivered, attempt_of(delivered) - 1))
local how = is_cancelled(queue, id) and "cancelled" or expires_at > 0 and expires_at <= now_ms and "expired"
if how then
  end_message(queue, id, how, key)
else
  -- Without a timeout, the job runs after the longest delay and is suspended again.
  local due_at = until_ms > 0 and until_ms or now_ms + delay_ms_max
  due_at = math.min(due_at, earliest_due("retrying"), earliest_due("children"))
  redis.call("ZADD", queue.delayed, due_at, id)
  wake_owner_by(queue, due_at)
end
record_use(queue)
wake_consumers(queue)
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, 1, entry, "" })
