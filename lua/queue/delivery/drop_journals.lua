--- queue.drop_journals: delete the journals of jobs that are done, to free memory.
-- Promises: a job that may run again keeps its journal. So does a parent in a saga, whose children may yet be undone.
-- KEYS: fence queue
-- ARGV:
--   bytes_max: only journals larger than this are deleted
--   id+: id of a message
-- Replies:
--   OK examined dropped: the number of ids that the call has examined, and the number of journals that it has deleted
-- Complexity: O(n + p) with n ids, at most 1000, and p pages of their journals, within the read budget
-- Retry: always safe

-- Called after an ack while memory is short, with the ids of the acknowledged messages. A job's journal is the stored record of
-- its steps, signals and errors (see queue/lib/steps/journal_entry). A job that has succeeded can do without it, and keeps its
-- result. A saga is a job that has cleanups (see queue.on_failure), together with its descendants. The read budget limits the
-- bytes that one call reads (see queue/lib/storage/read_budget).
local Memory = require("lib.memory")
local Journal = require("queue.lib.steps.journal")
local JournalPages = require("queue.lib.steps.journal_pages")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local messages, dropped = queue.messages, 0
Memory.ignore_maxmemory(messages)
for at = FIRST.id, queue.config.has_jobs and #ARGV or 0 do
  if not ReadBudget.has_room(queue) then
    return { OK, at - FIRST.id, dropped }
  end
  local id = ARGV[at]
  local job = JobRecord.read(messages, id)
  local journal = job.state == "done" and not (job.in_saga and job.children) and JournalPages.open(queue, id)
  if journal and journal.full.bytes + #ReadBudget.count_read(queue, journal.last) > tonumber(ARGV.bytes_max) then
    Journal.delete(queue, id)
    JobRecord.mark_journal_dropped(messages, id, job)
    dropped = dropped + 1
  end
end
return { OK, #ARGV - FIRST.id + 1, dropped }
