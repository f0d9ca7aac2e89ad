-- Finds a signal that is sent in another form than its job reads. A wait gets only a plain signal, and a call of `receive` only a
-- numbered one. So the job would wait in vain, although its sender is told that the signal was stored.
local JournalEntry = require("queue.lib.steps.journal_entry")

local SignalForms = {}

-- Returns whether the job now waits for `name` in the other form, and has never asked for this one. Clients name the wait of a
-- `receive` as in `item (receive 2)`. `entries` comes from Signals.steps_and_open_calls.
function SignalForms.is_mismatch(entries, name, is_numbered, now_ms)
  local waits_for_other_form = false
  for _, entry in ipairs(entries) do
    local entry_name, state, until_ms = JournalEntry.parse(entry)
    local is_receive = string.match(entry_name, "^(.+) %(receive %d+%)$") == name
    local is_wait = state ~= "sleeping" and JournalEntry.awaits(entry, name)
    if (is_numbered and is_receive) or (not is_numbered and is_wait) then
      return false
    end
    if (is_receive or is_wait) and state == "waiting" and (until_ms == 0 or until_ms > now_ms) then
      waits_for_other_form = true
    end
  end
  return waits_for_other_form
end

return SignalForms
