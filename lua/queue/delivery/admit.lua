--- queue.admit: decide whether a delivered job may begin its steps while memory is short.
-- Promises: a job that has already stored a step is always admitted. Each consumer may begin one other job at a time. Its next
--   job is admitted when the previous one is no longer in flight, or when the queue has admitted none for a minute. With
--   is_full, the whole queue may begin one job, and the next only when that one has ended. is_full does not apply to children
--   and cleanups, because the admitted job may be waiting for them.
-- KEYS: fence admitted queue
-- ARGV:
--   id: id of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   is_full=0: 1 = Redis is at maxmemory
-- Replies:
--   OK is_admitted: 1 = the job may begin, 0 = it should be postponed
--   RECEIPT_EXPIRED (from queue/lib/delivery/receipt): refused: the visibility timeout has passed, or the delivery was nacked
-- Complexity: O(b) with b bytes in the last page of the journal
-- Retry: always safe

-- This is back pressure for durable jobs. The result of a step that has run is always stored in the job's journal, however full
-- Redis is. So the only safe time to hold a job back is before its first step. Some jobs must still begin, because only
-- finished jobs free memory, and a running job may be waiting for one that has not begun.
local Memory = require("lib.memory")
local Receipt = require("queue.lib.delivery.receipt")
local Job = require("queue.lib.jobs.job")
local Children = require("queue.lib.steps.children")
local JournalEntry = require("queue.lib.steps.journal_entry")
local JournalPages = require("queue.lib.steps.journal_pages")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local id, messages = ARGV.id, queue.messages
local code, delivered = Receipt.look_up(queue, id, ARGV.delivery, ARGV.generation, Receipt.generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
local journal = JournalPages.open(queue, id)
local has_begun = journal.full.steps > 0
  or JournalPages.has_concurrent_waits(journal)
  or JournalEntry.next_entry(journal.last, JournalEntry.step_section, 1)
if has_begun then
  return { OK, 1 }
end

local admission_keep_ms = 60000 -- after this time without an admission, the next job is admitted in any case

-- The hash `admitted` maps each consumer's name to its last admitted job. The whole queue's last job is stored under the empty
-- name, which no consumer can have.
local whole_queue = ""

-- At maxmemory, the whole queue gets one job at a time.
if ARGV.is_full == "1" and not Children.is_child_id(id) and not JobRecord.read(messages, id).cleanup_of then
  local last_id = redis.call("HGET", KEYS.admitted, whole_queue)
  local is_other_job = last_id and last_id ~= id
  local must_wait = is_other_job and redis.call("HEXISTS", messages, last_id) == 1 and not Job.is_finished(messages, last_id)
  Memory.ignore_maxmemory(messages)
  if not must_wait then
    redis.call("HSET", KEYS.admitted, whole_queue, id)
  end
  redis.call("PEXPIRE", KEYS.admitted, admission_keep_ms) -- also after a refusal, so that the wait lasts until the last job ends
  return { OK, must_wait and 0 or 1 }
end

-- Otherwise, each consumer gets one job at a time.
local consumer = Record.consumer_of(delivered or "")
local last_id = redis.call("HGET", KEYS.admitted, consumer)
if last_id and last_id ~= id and redis.call("ZSCORE", queue.inflight, last_id) then
  return { OK, 0 }
end
Memory.ignore_maxmemory(messages)
redis.call("HSET", KEYS.admitted, consumer, id)
redis.call("PEXPIRE", KEYS.admitted, admission_keep_ms)
return { OK, 1 }
