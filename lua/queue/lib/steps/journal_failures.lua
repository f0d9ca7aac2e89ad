-- What a redrive or a rerun does with the stored failures in a journal.
local JournalEntry = require("queue.lib.steps.journal_entry")

local JournalFailures = {}

local function has_failure(text)
  return JournalEntry.has_state(text, "gave_up") or JournalEntry.has_state(text, "child_failed")
end

-- The entry of a failure as it is added to this text. Only the first failure needs the steps beside it: a step that began before
-- that one also began before the later ones.
function JournalFailures.failure_entry(text, entry)
  return has_failure(text) and JournalEntry.without_beside(entry) or entry
end

-- A concurrent sleep or wait gets its position at its end, but keeps the time of its start.
local function is_pause_from_before(entry, failed_ms)
  local state = JournalEntry.state_of(entry)
  return (state == "slept" or state == "received" or state == "timed_out") and JournalEntry.stored_ms_of(entry) < failed_ms
end

-- The text of a journal in which failed steps run again, and failed children are read again. Returns nothing if a step has
-- followed a failure, because the job may have undone its work. Steps that were running beside the failed one do not count.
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

-- Whether one of these steps has followed a failure among them. That includes failed children that were returned as a result,
-- which a redrive keeps. The steps beside those are not stored, so every later step counts.
function JournalFailures.has_step_after_failure(steps)
  for number = 1, #steps - 1 do
    if JournalEntry.has_returned_failures(steps[number]) then
      return true
    end
  end
  return not JournalFailures.without_failures(table.concat(steps))
end

return JournalFailures
