--- queue.stop_awaiting_cleanup: let a parent job stop waiting for a cleanup of its child.
-- Promises: changes nothing for any other message. The later cleanups of the same job still run after this one.
-- KEYS: fence queue
-- ARGV:
--   id: id of the cleanup
-- Replies:
--   OK has_stopped?: 1 if this call has ended the wait
-- Complexity: O(log m) with m messages of the topic
-- Retry: always safe

-- Called to break a deadlock in which the cleanup itself waits for the parent (see
-- simpul_server/queue/steps/cleanup_deadlocks.py). A cleanup is a message that a job stores with queue.on_failure, and that is
-- released into the queue if the job fails. The cleanup is not cancelled.
local Memory = require("lib.memory")
local Batches = require("queue.lib.jobs.batches")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local job = JobRecord.read(queue.messages, ARGV.id)
if job.is_awaited and job.cleanup_of then
  Memory.ignore_maxmemory(queue.messages)
  JobRecord.mark_not_awaited(queue.messages, ARGV.id, job)
  Batches.count_if_settled(queue, job.cleanup_of)
  return { OK, 1 }
end
return { OK }
