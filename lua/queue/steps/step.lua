--- queue.step: store the results of steps of a delivered job.
-- Promises: a stale receipt stores nothing. The first result of a step is kept as long as the job exists. Either all steps are
--   stored, in the order given, or none. A result also concludes a step that was waiting for a retry.
-- KEYS: fence queue
-- ARGV:
--   id: id of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   name: name of the step
--   result: the step's result, JSON
--   following?: further steps, as a MessagePack array of name, result, name, result and so on
--   nested?: 1 = each step runs inside another step
--   run_ms?: how long each step ran, in their order and separated by spaces; 0 or empty = unknown
--   pivot?: 1 = the job's held cleanups are dropped if the first step is new; only = they are dropped, and no step is stored
--   sent?: 1 = name and result are those of a sent record (see queue/lib/steps/sent_records), and no step is stored
--   cleanups?: the names of the cleanups to drop, as a MessagePack array; empty = all
-- Replies:
--   OK entry:bytes: the stored entries of these steps, concatenated. An entry may come from an earlier call. If no step was to be
--     stored, this is the entry that a step with the result null would have
--   RECEIPT_EXPIRED (from queue/lib/delivery/receipt): refused: the visibility timeout has passed, or the delivery was nacked
--   JOURNAL_FULL (from queue/lib/steps/journal_pages): refused: the job's journal would exceed one of its limits
-- Complexity: O(b) with b bytes in the results. A repeat or a pivot reads the journal, about 1 MiB at most
-- Retry: always safe

-- Called when a worker has run one or more steps of a durable job. A job's journal is the stored record of its steps, signals
-- and errors (see queue/lib/steps/journal_entry). A later run of the job takes these results from the journal instead of
-- running the steps again. The receipt check keeps a worker that has been replaced from storing results.
local Memory = require("lib.memory")
local Receipt = require("queue.lib.delivery.receipt")
local CleanupEntry = require("queue.lib.jobs.cleanup_entry")
local JournalEntry = require("queue.lib.steps.journal_entry")
local JournalPages = require("queue.lib.steps.journal_pages")
local SentRecords = require("queue.lib.steps.sent_records")
local Queue = require("queue.lib.storage.queue")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local code = Receipt.look_up(queue, ARGV.id, ARGV.delivery, ARGV.generation, Receipt.generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
local journal = JournalPages.open(queue, ARGV.id)

-- A dropped cleanup keeps its entry, so that a replay does not store it again.
local drops_cleanups = ARGV.pivot == "only" or ARGV.pivot == "1" and not JournalPages.has_outcome(journal, ARGV.name)
if drops_cleanups then -- rare
  local named = {}
  for _, name in ipairs(ARGV.cleanups ~= "" and cmsgpack.unpack(ARGV.cleanups) or {}) do
    named[name] = true
  end
  for _, entry in ipairs(JournalEntry.entries_in(JournalPages.text_of(journal), CleanupEntry.cleanup_section)) do
    local held = CleanupEntry.held_message(entry)
    if held and (ARGV.cleanups == "" or named[JournalEntry.parse(entry)]) then
      JournalPages.replace_step(journal, entry, CleanupEntry.dropped_entry(entry, held.id))
    end
  end
end
if ARGV.sent == "1" or ARGV.pivot == "only" then -- rare
  if ARGV.sent == "1" then
    SentRecords.add(journal, ARGV.name, ARGV.result)
  end
  Memory.ignore_maxmemory(queue.messages)
  JournalPages.save(journal)
  return { OK, JournalEntry.build_step(ARGV.name, "done", queue.now_ms, 0, "null") }
end

local steps = ARGV.following ~= "" and cmsgpack.unpack(ARGV.following) or {}
-- Put the first step's name and result at the indexes -1 and 0, before the following steps. That costs less than shifting the
-- list.
steps[-1], steps[0] = ARGV.name, ARGV.result
local entries, new_entries, is_listed = {}, {}, {}
local next_run_ms = string.gmatch(ARGV.run_ms, "%d+")
for at = -1, #steps, 2 do
  local name, result, run_ms = steps[at], steps[at + 1], next_run_ms() or 0
  if not is_listed[name] then
    local stored = JournalPages.find_step(journal, name)
    -- The new entry is nil if the stored step must stay as it is.
    local entry = JournalPages.result_entry(journal, stored, name, result, run_ms, ARGV.nested == "1")
    new_entries[#new_entries + 1] = entry
    entries[#entries + 1], is_listed[name] = entry or stored, true
  end
end
if new_entries[1] then
  refusal = JournalPages.add_entries(journal, JournalEntry.step_section, new_entries)
  if refusal then
    return refusal
  end
  Memory.ignore_maxmemory(queue.messages)
  JournalPages.save(journal)
end
return { OK, table.concat(entries) }
