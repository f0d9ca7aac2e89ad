--- queue.check_child_wait: find the parents that wait for a child which has ended but not settled.
-- Promises: a wait that has lasted a minute is reported as overdue, once for all children of a step.
-- KEYS: fence queue
-- ARGV:
--   id: id of the child job
-- Replies:
--   OK overdue_id:text overdue_topic:text parents[queue:text id:text]: if the wait is overdue, the first two values name the
--     job that is holding it up (see WindDown.awaited_job). parents has the parent job and its imported copies
-- Complexity: O(p) with p copies of the parent
-- Retry: always safe

-- A child has settled when it has ended, it no longer waits for its own children, and no cleanup that its parent awaits is active
-- (see queue/lib/jobs/wind_down). A parent normally waits for that. The partition owner calls this script when such a wait
-- begins, and then once a minute, to warn of a long wait and to apply the parents' setting saga_wait.
local Memory = require("lib.memory")
local Batches = require("queue.lib.jobs.batches")
local WindDown = require("queue.lib.jobs.wind_down")
local Children = require("queue.lib.steps.children")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local overdue_id_at, overdue_topic_at = 2, 3
-- An unsettled child has an uncounted_field, which names the batch of children that has not counted its end yet.
local reply, deferred = { OK, "", "" }, Record.read_packed(queue.messages, Record.uncounted_field .. ARGV.id)
local batch = deferred.batch and Record.read_packed(queue.messages, Record.batch_field .. deferred.batch) or {}
if not batch.parents then
  return reply
end
for parent in pairs(batch.parents) do
  local parent_queue, parent_id = Children.parse_parent(parent)
  table.insert(reply, parent_queue)
  table.insert(reply, parent_id)
end
if not batch.is_reported and queue.now_ms - (deferred.since_ms or 0) >= WindDown.saga_wait_warning_ms then
  local awaited_id, awaited_topic = WindDown.awaited_job(queue, ARGV.id)
  reply[overdue_id_at], reply[overdue_topic_at] = awaited_id or ARGV.id, awaited_topic or ""
  batch.is_reported = true
  Memory.ignore_maxmemory(queue.messages)
  Batches.save(queue, deferred.batch, batch)
end
return reply
