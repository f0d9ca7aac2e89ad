-- The text of a journal: its entries, one after the other. No other Lua file parses or builds them.
--
-- An entry is <nul>, its section, its name, "\1", then `state at_ms until_ms value`. Names have no control characters and values
-- no <nul>, so a plain search finds an entry. simpul_server/queue/steps/journal.py reads and writes the same format.
--   section  name         state                          until_ms                   value
--   s        of the step  done                           its run time               its result
--                         sleeping, slept                the end of the sleep
--                         waiting, received, timed_out   the timeout, 0 for none    its signals, between "\2"; see `awaits`
--                         retrying, gave_up, recovered   the next attempt, or 0     four parts
--                         children, then collected       when the job was woken     four parts
--                         or child_failed                for them, or 0
--   g        of a signal  sent                           0                          its data
--   e        the attempt  failed                         0                          the error
--   m        open         marked                         0
--   o, x     of the call  sleeping, waiting              as for a step              as for a step
--
-- The last three sections are those of queue/lib/steps/open_calls: a header, the open calls and the dropped calls. They follow
-- each other. The at_ms of the header is the start of the delivery that was suspended for these calls, or 0.
--
-- The four parts, with "\2" between them: the number of failed attempts, or the stem and topic of the children; hashes of the
-- steps that ran beside a failure; details as JSON; the result. The states retrying and children are open:
-- such a step moves to the end when it concludes, because a replay returns steps in the order of the journal.
--
-- A step with a result or a final failure has no deadline, so its until_ms holds how long it ran, or 0 if that is unknown.
--
-- The at_ms of a step that ran inside another one has a leading zero. Readers that do not know this mark get the same number.
local JournalEntry = {}

JournalEntry.step_section, JournalEntry.signal_section, JournalEntry.error_section = "\0s", "\0g", "\0e"
JournalEntry.mark_section, JournalEntry.open_section, JournalEntry.dropped_section = "\0m", "\0o", "\0x"
JournalEntry.all_sections = "\0"

function JournalEntry.build(section, name, state, at_ms, until_ms, value)
  return section .. name .. string.format("\1%s %.0f %.0f ", state, at_ms, until_ms) .. value
end

function JournalEntry.build_step(name, state, at_ms, until_ms, value, is_nested)
  local state_and_times = string.format("\1%s %s%.0f %.0f ", state, is_nested and "0" or "", at_ms, until_ms)
  return JournalEntry.step_section .. name .. state_and_times .. value
end

-- Returns the name, state and until_ms of an entry, and where its value begins.
function JournalEntry.parse(entry)
  local name, state, until_ms, value_at = string.match(entry, "^..([^\1]+)\1(%S+) %d+ (%d+) ()")
  return name, state, tonumber(until_ms), value_at
end

function JournalEntry.section_of(entry)
  return string.sub(entry, 1, 2)
end

function JournalEntry.in_section(entry, section)
  return JournalEntry.section_of(entry) == section and entry or section .. string.sub(entry, 3)
end

function JournalEntry.stored_ms_of(entry)
  return tonumber(string.match(entry, "\1%S+ (%d+)"))
end

function JournalEntry.state_of(entry)
  return string.match(entry, "\1(%S+)")
end

-- The first of the four parts of an entry's value.
function JournalEntry.head_of(entry)
  return string.match(entry, "\1%S+ %d+ %d+ ([^\2]*)")
end

-- The second part.
function JournalEntry.beside_of(entry)
  return string.match(entry, "\2([^\2]*)")
end

-- For a step with children: how many it has, and how many of them are known to be published. Nothing for any other step.
function JournalEntry.child_counts(entry)
  local state = JournalEntry.state_of(entry)
  if state == "children" or state == "collected" or state == "child_failed" then
    local count, published = string.match(entry, '^[^\2]*\2[^\2]*\2.-,"count":(%d+),"published":(%d+)')
    return tonumber(count), tonumber(published)
  end
end

function JournalEntry.without_beside(entry)
  return (string.gsub(entry, "\2[^\2]*", "\2", 1))
end

function JournalEntry.is_beside(beside, name)
  return string.find(beside, string.sub(redis.sha1hex(name), 1, 8), 1, true) ~= nil
end

-- The value of a step that has succeeded after the failed attempts in the entry `retrying`.
function JournalEntry.recovered_value(retrying, result)
  return JournalEntry.head_of(retrying) .. "\2\2\2" .. result
end

-- The entry with another state and value, and the same times.
function JournalEntry.with_outcome(entry, state, value)
  local beginning, times = string.match(entry, "^([^\1]+\1)%S+( %d+ %d+ )")
  return beginning .. state .. times .. value
end

function JournalEntry.with_until(entry, until_ms)
  local before, after_at = string.match(entry, "^([^\1]+\1%S+ %d+ )%d+()")
  return before .. string.format("%.0f", until_ms) .. string.sub(entry, after_at)
end

-- A text in which a step has another state; nothing if the step is not in the text.
function JournalEntry.with_step_state(text, name, state)
  local _, to = string.find(text, JournalEntry.step_section .. name .. "\1", 1, true)
  if to then
    local after_state = string.find(text, " ", to, true)
    return string.sub(text, 1, to) .. state .. string.sub(text, after_state)
  end
end

-- Returns the first entry from position `from` on that begins with `beginning`, and where it ends; nothing if there is none.
function JournalEntry.next_entry(text, beginning, from)
  from = string.find(text, beginning, from, true)
  if from then
    local to = (string.find(text, "\0", from + 1, true) or #text + 1) - 1
    return string.sub(text, from, to), to
  end
end

function JournalEntry.find(text, section, name)
  return (JournalEntry.next_entry(text, section .. name .. "\1", 1))
end

-- The entries of a section, oldest first.
function JournalEntry.entries_in(text, section)
  local entries = {}
  local entry, to = JournalEntry.next_entry(text, section, 1)
  while entry do
    entries[#entries + 1] = entry
    entry, to = JournalEntry.next_entry(text, section, to + 1)
  end
  return entries
end

-- How many bytes shorter a text would be without its run times.
function JournalEntry.run_time_bytes(text)
  local has_run_time = { done = true, recovered = true, gave_up = true, collected = true, child_failed = true }
  local bytes = 0
  for _, step in ipairs(JournalEntry.entries_in(text, JournalEntry.step_section)) do
    local state, digits = string.match(step, "\1(%S+) %d+ (%d+)")
    if has_run_time[state] then
      -- An unknown run time still has one digit.
      bytes = bytes + #digits - 1
    end
  end
  return bytes
end

-- Whether a step has returned failed children as its result, with return_failures.
function JournalEntry.has_returned_failures(step)
  local details = JournalEntry.state_of(step) == "collected" and string.match(step, "^[^\2]*\2[^\2]*\2([^\2]*)")
  return details and string.find(details, ',"failures":[{', 1, true) ~= nil
end

-- Whether this signal ends a wait. A wait without a list of signals has the name of its signal.
function JournalEntry.awaits(wait, signal_name)
  local name, _, _, value_at = JournalEntry.parse(wait)
  if value_at > #wait then
    return name == signal_name
  end
  return string.find(wait, "\2" .. signal_name .. "\2", value_at, true)
end

-- The signal that a wait receives: the oldest of those that it awaits. Signals never change, so neither does the winner.
function JournalEntry.signal_of(text, wait)
  for _, signal in ipairs(JournalEntry.entries_in(text, JournalEntry.signal_section)) do
    if JournalEntry.awaits(wait, (JournalEntry.parse(signal))) then
      return signal
    end
  end
end

-- The text with `entry` in place of `stored`, the first one of its section and name; nothing if the text has none.
function JournalEntry.with_entry_replaced(text, stored, entry)
  local at = string.find(text, string.match(stored, "^[^\1]+\1"), 1, true)
  return at and string.sub(text, 1, at - 1) .. entry .. string.sub(text, at + #stored)
end

function JournalEntry.has_state(text, state)
  return string.find(text, "\1" .. state .. " ", 1, true) ~= nil
end

-- Finds the next entry in this state from position `from` on. Returns the position for the next search, at_ms and until_ms.
function JournalEntry.next_in_state(text, state, from)
  local _, to = string.find(text, "\1" .. state .. " ", from, true)
  if to then
    return to, string.match(text, "^ (%d+) (%d+)", to)
  end
end

function JournalEntry.calls_header(suspended_ms)
  return JournalEntry.build(JournalEntry.mark_section, "open", "marked", suspended_ms, 0, "")
end

function JournalEntry.has_calls_header(text)
  return string.find(text, JournalEntry.mark_section, 1, true) ~= nil
end

-- Splits a text into the open calls with their header, and the rest.
function JournalEntry.split_off_calls(text)
  local from = string.find(text, JournalEntry.mark_section, 1, true)
  if not from then
    return "", text
  end
  local rest_at = string.find(text, "%z[^mox]", from) or #text + 1
  return string.sub(text, from, rest_at - 1), string.sub(text, 1, from - 1) .. string.sub(text, rest_at)
end

-- The calls in a text of sleeps and waits, as queue/lib/steps/open_calls describes them.
function JournalEntry.parse_calls(text)
  local calls = {}
  for entry, name, state, at_ms, until_ms, signals in string.gmatch(text, "(%z[sox]([^\1]+)\1(%S+) (%d+) (%d+) (%Z*))") do
    calls[#calls + 1] = { entry = entry, name = name, state = state, at_ms = at_ms, until_ms = until_ms + 0, signals = signals }
  end
  return calls
end

-- Iterates over the names of the signals that end a call.
function JournalEntry.awaited_signals(call)
  return string.gmatch(call.signals ~= "" and call.signals or call.name, "[^\2]+")
end

return JournalEntry
