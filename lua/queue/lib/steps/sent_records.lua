-- Stores a job's sent records, with which a replay knows what an earlier run has enqueued, published or sent outside of steps.
--
-- A record's value is opaque. Records are not steps, and have a size limit of their own. A record that exceeds it is not refused,
-- because its messages have been sent, and the job may never be replayed. The journal gets one record with the value null
-- instead, which tells a replay that its records are incomplete.
local Limits = require("limits")
local JournalEntry = require("queue.lib.steps.journal_entry")
local JournalPages = require("queue.lib.steps.journal_pages")

local SentRecords = {}

-- Adds a record, unless the journal has one of this name. JournalPages.save writes it.
function SentRecords.add(journal, name, value)
  local section, now_ms = JournalEntry.sent_section, journal.queue.now_ms
  if JournalPages.find_step(journal, name, section) then
    return
  end
  local entry = JournalEntry.build(section, name, "sent", now_ms, 0, value)
  if value ~= "null" and JournalPages.sent_bytes_of(journal) + #entry <= Limits.sent_records_bytes_max then
    JournalPages.append_uncounted(journal, entry)
  elseif not JournalPages.find_step(journal, "incomplete", section) then
    JournalPages.append_uncounted(journal, JournalEntry.build(section, "incomplete", "sent", now_ms, 0, "null"))
  end
end

return SentRecords
