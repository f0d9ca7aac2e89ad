--- queue.stop_awaiting_child: let a parent job stop waiting for a child that has ended but not settled.
-- Promises: the child is counted as ended once. Its wind-down and its cleanups continue.
-- KEYS: fence queue
-- ARGV:
--   id: id of the child job
-- Replies:
--   OK: the child's batch no longer waits for it to settle
-- Complexity: O(log m) with m messages of the topic
-- Retry: always safe

-- Called when the partition owner finds that the parent's queue has saga_wait = never. A child has settled when it has ended, it
-- no longer waits for its own children, and no cleanup that its parent awaits is active (see queue/lib/jobs/wind_down).
local Memory = require("lib.memory")
local Batches = require("queue.lib.jobs.batches")
local Queue = require("queue.lib.storage.queue")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
Memory.ignore_maxmemory(queue.messages)
Batches.count_deferred(queue, ARGV.id)
return { OK }
