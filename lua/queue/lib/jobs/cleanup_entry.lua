-- The format of a cleanup's entry in its job's journal (see queue/lib/jobs/cleanup and queue/lib/steps/journal_entry).
--
-- The entry is in section `c`. Its state is `held` until the job fails, and `released` once the cleanup is published. It is
-- `dropped` if the job has passed a pivot, a step after which its work is not undone. The value begins with the cleanup's message
-- id. In a held entry, the ordering key, priority, keep_ms, headers and payload follow, each after a "\2".
-- simpul_server/queue/jobs/cleanups.py uses the same format.
local JournalEntry = require("queue.lib.steps.journal_entry")

local CleanupEntry = {}

CleanupEntry.cleanup_section = "\0c"

-- Builds the entry of a held cleanup. `message` has the parts from the priority on, which the node has already joined.
function CleanupEntry.held_entry(name, now_ms, id, key, message)
  return JournalEntry.build(CleanupEntry.cleanup_section, name, "held", now_ms, 0, table.concat({ id, key, message }, "\2"))
end

function CleanupEntry.released_entry(held, id)
  return JournalEntry.with_outcome(held, "released", id)
end

function CleanupEntry.dropped_entry(held, id)
  return JournalEntry.with_outcome(held, "dropped", id)
end

-- Returns the message in a held cleanup's entry as a table, or nil for any other entry.
function CleanupEntry.held_message(entry)
  if JournalEntry.section_of(entry) ~= CleanupEntry.cleanup_section or JournalEntry.state_of(entry) ~= "held" then
    return
  end
  local _, _, _, value_at = JournalEntry.parse(entry)
  local id, key, priority, keep_ms, headers, data = string.match(entry, "^(.-)\2(.-)\2(%d)\2(%d*)\2(.-)\2(.*)", value_at)
  return { id = id, key = key, priority = tonumber(priority), keep_ms = tonumber(keep_ms), headers = headers, data = data }
end

-- Returns the ids of the cleanups that have this state in a journal's text, oldest first.
function CleanupEntry.cleanup_ids(text, state)
  local ids = {}
  for _, entry in ipairs(JournalEntry.entries_in(text, CleanupEntry.cleanup_section)) do
    if JournalEntry.state_of(entry) == state then
      ids[#ids + 1] = JournalEntry.head_of(entry)
    end
  end
  return ids
end

function CleanupEntry.has_cleanup(text, state)
  return CleanupEntry.cleanup_ids(text, state)[1] ~= nil
end

-- Returns whether the cleanup with this id is held. A plain search suffices: the id follows the entry's until_ms, which is 0, and
-- only a held entry has a "\2" after the id.
function CleanupEntry.holds_cleanup(text, id)
  return string.find(text, " 0 " .. id .. "\2", 1, true) ~= nil
end

return CleanupEntry
