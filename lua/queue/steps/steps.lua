--- queue.steps: read the journal of a delivered job, and begin an empty one if it has none.
-- Promises: only the job's current delivery can read the journal. From now on, the errors of the job's attempts are added to
--   it.
-- KEYS: fence queue
-- ARGV:
--   id: id of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
-- Replies:
--   OK journal:bytes now_ms? in_saga? has_stream? frees_slots?: the journal's text, and Redis time. in_saga = 1 if an ancestor
--     of the job had cleanups (see queue.on_failure). has_stream = 1 if the job has emitted output. frees_slots = 1 if key_hold
--     is while_running
--   RECEIPT_EXPIRED (from queue/lib/delivery/receipt): refused: the visibility timeout has passed, or the delivery was nacked
-- Complexity: O(b) with b bytes in the journal, about 1 MiB at most
-- Retry: always safe

-- A job's journal is the stored record of its steps, signals and errors (see queue/lib/steps/journal_entry). A worker reads it
-- during a run, so that it can skip the steps that earlier runs have completed.
local Memory = require("lib.memory")
local Receipt = require("queue.lib.delivery.receipt")
local Children = require("queue.lib.steps.children")
local Journal = require("queue.lib.steps.journal")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local code = Receipt.look_up(queue, ARGV.id, ARGV.delivery, ARGV.generation, Receipt.generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
local journal, _, packed_job = Journal.read(queue.messages, ARGV.id, Record.job_field .. ARGV.id)
if not journal then
  Memory.ignore_maxmemory(queue.messages)
  Queue.mark_jobs(queue)
  redis.call("HSET", queue.messages, Record.journal_field .. ARGV.id, "")
end
local job = JobRecord.parse(packed_job)
local in_saga = Children.is_child_id(ARGV.id) and job.in_saga
local frees_slots = Queue.frees_key_slots(queue)
if job.has_stream or frees_slots then
  return { OK, journal or "", queue.now_ms, in_saga and 1 or 0, job.has_stream and 1 or 0, frees_slots and 1 or nil }
end
return { OK, journal or "", queue.now_ms, in_saga and 1 or nil }
