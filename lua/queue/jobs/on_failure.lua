--- queue.on_failure: store a cleanup of a delivered job.
-- Promises: a stale receipt stores nothing. A cleanup is never replaced by a later one with the same name.
-- KEYS: fence queue
-- ARGV:
--   id: id of the job
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   name: name of the cleanup
--   cleanup_id: the id that the cleanup's message will have
--   key?: the cleanup's ordering key, used only if the job has none
--   message: its priority, keep_ms, headers and payload, as in queue/lib/jobs/cleanup_entry
-- Replies:
--   OK entry:bytes: the stored journal entry with this name, which may come from an earlier call
--   RECEIPT_EXPIRED (from queue/lib/delivery/receipt): refused: the visibility timeout has passed, or the delivery was nacked
--   JOURNAL_FULL (from queue/lib/steps/journal_pages): refused: the job's journal would exceed one of its limits
-- Complexity: O(b) with b bytes in the journal, about 1 MiB at most
-- Retry: always safe

-- A cleanup is a message that undoes a job's work, such as a refund for a charge. It is held in the job's journal, the stored
-- record of its steps, and is released into the queue if the job fails (see queue/lib/jobs/cleanup). It is stored in Redis
-- because a job can also fail while no worker is running it.
local Memory = require("lib.memory")
local Limits = require("limits")
local Receipt = require("queue.lib.delivery.receipt")
local CleanupEntry = require("queue.lib.jobs.cleanup_entry")
local JournalEntry = require("queue.lib.steps.journal_entry")
local JournalPages = require("queue.lib.steps.journal_pages")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local id = ARGV.id
local code, delivered = Receipt.look_up(queue, id, ARGV.delivery, ARGV.generation, Receipt.generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
local journal = JournalPages.open(queue, id)
local entry = JournalEntry.find(JournalPages.text_of(journal), CleanupEntry.cleanup_section, ARGV.name)
if entry then
  return { OK, entry }
elseif #JournalEntry.entries_in(JournalPages.text_of(journal), CleanupEntry.cleanup_section) >= Limits.cleanups_max then
  return { JOURNAL_FULL, "cleanups", Limits.cleanups_max }
end
local _, _, key = Record.attributes_of_delivery(delivered or "")
entry = CleanupEntry.held_entry(ARGV.name, queue.now_ms, ARGV.cleanup_id, key ~= "" and key or ARGV.key, ARGV.message)
refusal = JournalPages.append_text(journal, entry)
if refusal then
  return refusal
end
Memory.ignore_maxmemory(queue.messages)
JournalPages.save(journal)
JobRecord.mark_has_cleanups(queue.messages, id, JobRecord.read(queue.messages, id))
return { OK, entry }
