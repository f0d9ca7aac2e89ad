-- Finds and ends the waits in a job's journal when queue.signal sends the job a signal. A job that has ever waited for several
-- things at once has "concurrent waits", which it stores as open calls instead of steps (see queue/lib/steps/open_calls).
--
-- `journal` comes from JournalPages.open. These functions write nothing to Redis, so the caller must call JournalPages.save.
local Limits = require("limits")
local JournalEntry = require("queue.lib.steps.journal_entry")
local JournalPages = require("queue.lib.steps.journal_pages")
local OpenCalls = require("queue.lib.steps.open_calls")
local Record = require("queue.lib.storage.record")

local Signals = {}

-- Returns the first of the names `base_name #1`, `base_name #2` and so on that no signal in the text has, or nil if all are
-- taken.
function Signals.first_free_name(text, base_name)
  local is_taken = {}
  for _, signal in ipairs(JournalEntry.entries_in(text, JournalEntry.signal_section)) do
    local name = JournalEntry.parse(signal)
    is_taken[name] = true
  end
  for number = 1, Limits.signals_max do
    local numbered_name = base_name .. " #" .. number
    if not is_taken[numbered_name] then
      return numbered_name
    end
  end
end

-- Returns all entries that can be waits: the steps, and the open calls of a job with concurrent waits.
function Signals.steps_and_open_calls(journal)
  local text = JournalPages.text_of(journal)
  local entries = JournalEntry.entries_in(text, JournalEntry.step_section)
  if JournalPages.has_concurrent_waits(journal) then
    for _, call in ipairs(JournalEntry.entries_in(text, JournalEntry.open_section)) do
      entries[#entries + 1] = call
    end
  end
  return entries
end

-- Returns the entries that still wait for this signal, and whether a wait for this signal alone has timed out. The timeout of a
-- wait for a list of signals does not count, because a later wait may ask for the signal again.
function Signals.find_waits(entries, name, now_ms)
  local open_waits, has_timed_out = {}, false
  for _, entry in ipairs(entries) do
    local _, state, until_ms, value_at = JournalEntry.parse(entry)
    if (state == "waiting" or state == "timed_out") and JournalEntry.awaits(entry, name) then
      local has_time_left = until_ms == 0 or until_ms > now_ms
      local has_signal_list = value_at <= #entry
      if state == "waiting" and has_time_left then
        open_waits[#open_waits + 1] = entry
      elseif not has_signal_list then
        has_timed_out = true
      end
    end
  end
  return open_waits, has_timed_out
end

-- Ends each of these waits as received. This is only for a job without concurrent waits.
function Signals.mark_received(journal, waits)
  for _, wait in ipairs(waits) do
    JournalPages.set_step_state(journal, wait, "received")
  end
end

-- Returns whether a job with concurrent waits is still suspended for exactly its stored open calls. That is no longer so once it
-- has been delivered again, a call has ended, or its children have woken it. `entries` comes from Signals.steps_and_open_calls.
function Signals.is_still_suspended(journal, entries)
  local queue, id = journal.queue, journal.id
  local suspended_ms = JournalEntry.stored_ms_of(JournalPages.open_text_of(journal))
  local delivered = redis.call("HGET", queue.messages, Record.delivery_field .. id) or ""
  if suspended_ms ~= tonumber(Record.delivered_ms(delivered)) or redis.call("ZSCORE", queue.inflight, id) then
    return false
  end
  for _, entry in ipairs(entries) do
    local _, state, woken_ms = JournalEntry.parse(entry)
    if state == "children" and woken_ms >= suspended_ms then
      return false
    end
  end
  return true
end

-- Ends the open call that is ready first, in a job that is still suspended. That call may be an overdue sleep instead of the wait
-- for the new `signal`. If the journal is full, the call stays open, and queue.suspend later reports the error to the job.
function Signals.end_first_ready_call(journal, signal)
  local calls, dropped = OpenCalls.read(journal)
  local _, position, state = OpenCalls.first_ready(calls, JournalPages.text_of(journal) .. signal)
  OpenCalls.conclude(journal, calls, dropped, position, state)
end

return Signals
