-- Splits a journal at a step, for queue.rerun.
--
-- A cut has the entries of the `steps` that it removes, and of the `signals` that no kept wait has received. It does not use the
-- position of a signal among the steps, because an import changes that.
local JournalEntry = require("queue.lib.steps.journal_entry")

local JournalCut = {}

-- The signals that none of the waits among these steps has received. A wait receives the oldest of those that it awaits.
local function unreceived_signals(steps, signals)
  local positions, is_received, unreceived = {}, {}, {}
  for position, signal in ipairs(signals) do
    positions[JournalEntry.parse(signal)] = position
  end
  for _, step in ipairs(steps) do
    if JournalEntry.state_of(step) == "received" then
      local oldest = math.huge
      for name in JournalEntry.awaited_signals(JournalEntry.parse_calls(step)[1]) do
        oldest = math.min(oldest, positions[name] or math.huge)
      end
      is_received[oldest] = true
    end
  end
  for position, signal in ipairs(signals) do
    if not is_received[position] then
      table.insert(unreceived, signal)
    end
  end
  return unreceived
end

-- The cut that removes the entry `first`, all later steps, and all open sleeps and waits. `first` may be an open call.
function JournalCut.at(text, first)
  local kept, removed, is_reached = {}, {}, false
  for _, step in ipairs(JournalEntry.entries_in(text, JournalEntry.step_section)) do
    local state = JournalEntry.state_of(step)
    is_reached = is_reached or step == first
    table.insert((is_reached or state == "sleeping" or state == "waiting") and removed or kept, step)
  end
  for _, call in ipairs(JournalEntry.entries_in(text, JournalEntry.open_section)) do
    table.insert(removed, call)
  end
  return { steps = removed, signals = unreceived_signals(kept, JournalEntry.entries_in(text, JournalEntry.signal_section)) }
end

-- Numbered signals are kept or dropped together, because a gap in the numbers would stop their reader.
local function base_name(signal)
  local name = JournalEntry.parse(signal)
  return string.match(name, "^(.+) #%d+$") or name
end

-- The base names of the signals of a cut, each once.
function JournalCut.signal_names(cut)
  local names, is_listed = {}, {}
  for _, signal in ipairs(cut.signals) do
    local name = base_name(signal)
    if not is_listed[name] then
      names[#names + 1], is_listed[name] = name, true
    end
  end
  return names
end

-- The text after a cut. `choices`: keep or drop, by the base names of its signals. Dropped calls go too, because their old
-- deadlines would apply to the new run.
function JournalCut.apply(text, cut, choices)
  local is_removed, kept = {}, {}
  for _, step in ipairs(cut.steps) do
    is_removed[step] = true
  end
  for _, signal in ipairs(cut.signals) do
    is_removed[signal] = choices[base_name(signal)] == "drop"
  end
  local calls, rest = JournalEntry.split_off_calls(text)
  for _, entry in ipairs(JournalEntry.entries_in(rest, JournalEntry.all_sections)) do
    if not is_removed[entry] then
      table.insert(kept, entry)
    end
  end
  return table.concat(kept) .. (calls ~= "" and JournalEntry.calls_header(0) or "")
end

return JournalCut
