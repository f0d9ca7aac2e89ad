--- queue.signal: store a signal for a job, and wake the job if it waits for it.
-- Promises: the first signal of a name stays for as long as the job exists, whether it comes before or during the wait. A signal
--   that comes after the timeout does not change the outcome of the wait. Of concurrent sleeps and waits, at most the first
--   that is ready ends, because its outcome may make the job cancel the others. queue.suspend finds the signal later.
-- KEYS: fence outcome queue
-- ARGV:
--   id: of the message
--   name: of the signal
--   data: JSON
--   numbered?: 1 = the signal gets the first free name of `name #1`, `name #2` and so on
-- Replies:
--   OK outcome:text: stored; or nothing was stored: duplicate, late (the wait has timed out) or ended (the job is finished, or is
--     being moved to another topic)
--   MESSAGE_UNKNOWN: there is no such message
-- Complexity: O(b + log m) with b bytes in the journal, about 1 MiB at most, and m delayed messages
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local Limits = require("limits")
local Job = require("queue.lib.jobs.job")
local JournalEntry = require("queue.lib.steps.journal_entry")
local JournalPages = require("queue.lib.steps.journal_pages")
local OpenCalls = require("queue.lib.steps.open_calls")
local Due = require("queue.lib.storage.due")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, early_reply = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local id, messages, now_ms = ARGV.id, queue.messages, queue.now_ms
if redis.call("HEXISTS", messages, id) == 0 then
  return { MESSAGE_UNKNOWN }
end
local reason = redis.call("HGET", messages, Record.reason_field .. id)
if Job.is_finished(messages, id) then
  return { OK, "ended" }
end
if Record.without_claim(reason) ~= "" and Message.is_being_moved(queue, reason) then
  return { OK, "ended" }
end
local journal = JournalPages.open(queue, id)
local text = JournalPages.text_of(journal)
local has_concurrent_waits = JournalPages.has_concurrent_waits(journal)

-- The first numbered name that no signal has, or nil if all are taken.
local function first_free_name(base_name)
  local is_taken = {}
  for _, signal in ipairs(JournalEntry.entries_in(text, JournalEntry.signal_section)) do
    is_taken[JournalEntry.parse(signal)] = true
  end
  for number = 1, Limits.signals_max do
    local numbered_name = base_name .. " #" .. number
    if not is_taken[numbered_name] then
      return numbered_name
    end
  end
end

-- Choose the name.
local name = ARGV.name
if ARGV.numbered == "1" then
  name = first_free_name(ARGV.name)
  if not name then
    return { JOURNAL_FULL, "signals", Limits.signals_max }
  end
elseif JournalEntry.find(text, JournalEntry.signal_section, name) then
  return { OK, "duplicate" }
end

-- Find the waits for this signal.
local steps = JournalEntry.entries_in(text, JournalEntry.step_section)
if has_concurrent_waits then
  for _, call in ipairs(JournalEntry.entries_in(text, JournalEntry.open_section)) do
    steps[#steps + 1] = call
  end
end
local open_waits, has_timed_out = {}, false
for _, step in ipairs(steps) do
  local _, state, until_ms, value_at = JournalEntry.parse(step)
  if (state == "waiting" or state == "timed_out") and JournalEntry.awaits(step, name) then
    local has_time_left = until_ms == 0 or until_ms > now_ms
    local has_signal_list = value_at <= #step
    if state == "waiting" and has_time_left then
      open_waits[#open_waits + 1] = step
    elseif not has_signal_list then -- after the timeout of a list, a later wait may still ask for this signal
      has_timed_out = true
    end
  end
end

-- Whether the job has had no run and no outcome since it was suspended for its open calls.
local function is_still_suspended()
  local suspended_ms = JournalEntry.stored_ms_of(JournalPages.open_text_of(journal))
  local delivered = redis.call("HGET", messages, Record.delivery_field .. id) or ""
  if suspended_ms ~= tonumber(Record.delivered_ms(delivered)) or redis.call("ZSCORE", queue.inflight, id) then
    return false
  end
  for _, step in ipairs(steps) do
    local _, state, woken_ms = JournalEntry.parse(step)
    if state == "children" and woken_ms >= suspended_ms then
      return false
    end
  end
  return true
end

-- Decide whether the signal is stored, and what it ends.
local is_awaited = #open_waits > 0
if has_timed_out and not is_awaited then
  return { OK, "late" }
end
local signal = JournalEntry.build(JournalEntry.signal_section, name, "sent", now_ms, 0, ARGV.data)
local refusal = JournalPages.add_entries(journal, JournalEntry.signal_section, { signal }) -- in memory, until the save below
if refusal then
  return refusal
end
local ends_open_call = has_concurrent_waits and is_awaited and is_still_suspended()
-- A delayed message with a reason is held back by a rate, and returns by itself.
local wakes_job = is_awaited and not reason

-- Write the journal, and wake the job.
Memory.ignore_maxmemory(messages)
if ends_open_call then
  local calls, dropped = OpenCalls.read(journal)
  local _, position, state = OpenCalls.first_ready(calls, text .. signal)
  OpenCalls.conclude(journal, calls, dropped, position, state) -- if the journal is full, queue.suspend reports that to the job
elseif not has_concurrent_waits then
  for _, wait in ipairs(open_waits) do
    JournalPages.set_step_state(journal, wait, "received")
  end
end
JournalPages.save(journal)
if wakes_job then
  local is_rescheduled = redis.call("ZADD", queue.delayed, "XX", "CH", now_ms, id) == 1
  if is_rescheduled then
    Due.wake_owner_by(queue, now_ms)
  end
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, "stored" })
