-- Removes stored failures from a journal, so that a redrive or a rerun tries the failed steps again.
--
-- That is safe only if the job started no step after the failure. A later step may have handled the failure by undoing earlier
-- work. Steps that were already running are harmless, so a failure's entry lists them in its part `beside` (see
-- queue/lib/steps/journal_entry).
local JournalEntry = require("queue.lib.steps.journal_entry")

local JournalFailures = {}

local function has_failure(text)
  return JournalEntry.has_state(text, "gave_up") or JournalEntry.has_state(text, "child_failed")
end

-- Returns a failure's entry in the form in which it is added to `text`. Only the first failure keeps its list of concurrent
-- steps, because a step that began before the first failure also began before all later ones.
function JournalFailures.failure_entry(text, entry)
  return has_failure(text) and JournalEntry.without_beside(entry) or entry
end

-- Returns whether an entry is a sleep or a wait that began before the failure. A concurrent sleep or wait is appended when it
-- ends, so it can follow the failure in the journal, but it keeps its start time.
local function is_pause_from_before(entry, failed_ms)
  local state = JournalEntry.state_of(entry)
  return (state == "slept" or state == "received" or state == "timed_out") and JournalEntry.stored_ms_of(entry) < failed_ms
end

-- Returns the journal's text without its failures, so that failed steps run again and the outcomes of failed children are read
-- again. Returns nil if a step began after a failure.
function JournalFailures.without_failures(text)
  if not has_failure(text) then
    return text
  end
  local entries, beside, failed_ms = JournalEntry.entries_in(text, JournalEntry.all_sections), nil, nil
  for number, entry in ipairs(entries) do
    if JournalEntry.section_of(entry) == JournalEntry.step_section then
      local name, state = JournalEntry.parse(entry)
      if beside and not JournalEntry.is_beside(beside, name) and not is_pause_from_before(entry, failed_ms) then
        return
      elseif state == "gave_up" or state == "child_failed" then
        beside, failed_ms = beside or JournalEntry.beside_of(entry), failed_ms or JournalEntry.stored_ms_of(entry)
        entries[number] = state == "gave_up" and "" or JournalEntry.with_step_state(JournalEntry.with_until(entry, 0), name, "children")
      end
    end
  end
  return table.concat(entries)
end

-- Returns whether any of these steps began after a failure among them. Here, a step that returned failed children as its result
-- also counts as a failure, although a redrive keeps it. Such a step has no list of concurrent steps, so every later step counts.
function JournalFailures.has_step_after_failure(steps)
  for number = 1, #steps - 1 do
    if JournalEntry.has_returned_failures(steps[number]) then
      return true
    end
  end
  return not JournalFailures.without_failures(table.concat(steps))
end

return JournalFailures
