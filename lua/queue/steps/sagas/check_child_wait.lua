--- queue.check_child_wait: find the parents that wait for a child which has ended but not settled, and schedule the next check.
-- Promises: a wait that has lasted a minute is reported as overdue, once for all children of a step. It is reported again, at
--   most once a minute, when the job that was named no longer holds it up.
-- KEYS: fence queue
-- ARGV:
--   id: id of the child job
-- Replies:
--   OK overdue_id:text overdue_topic:text parents[queue:text id:text]: if the wait is overdue, the first two values name the
--     job that is holding it up (see WindDown.awaited_job). parents has the parent job and its imported copies
-- Complexity: O(p + log m) with p copies of the parent, and m messages of the topic
-- Retry: always safe

-- A child has settled when it has ended, it no longer waits for its own children, and no cleanup that its parent awaits is active
-- (see queue/lib/jobs/wind_down). A parent normally waits for that. The partition owner calls this script when such a wait
-- begins, and then once a minute, to warn of a long wait and to apply the parents' setting saga_wait.
local Memory = require("lib.memory")
local Limits = require("limits")
local Batches = require("queue.lib.jobs.batches")
local WindDown = require("queue.lib.jobs.wind_down")
local ChildChecks = require("queue.lib.steps.child_checks")
local Children = require("queue.lib.steps.children")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local overdue_id_at, overdue_topic_at = 2, 3
-- An unsettled child has an uncounted_field, which names the batch of children that has not counted its end yet. The check has the
-- name of that field.
local check = Record.uncounted_field .. ARGV.id
local reply, deferred = { OK, "", "" }, Record.read_packed(queue.messages, check)
Memory.ignore_maxmemory(queue.messages)
if not deferred.batch then
  redis.call("ZREM", queue.expiring, check)
  return reply
end
ChildChecks.schedule(queue, check, queue.now_ms + Limits.saga_wait_check_ms)
local batch = Record.read_packed(queue.messages, Record.batch_field .. deferred.batch)
if not batch.parents then
  return reply
end
for parent in pairs(batch.parents) do
  local parent_queue, parent_id = Children.parse_parent(parent)
  table.insert(reply, parent_queue)
  table.insert(reply, parent_id)
end

-- Returns whether the last warning about this batch is recent, or still names a job that holds up the parent.
local function is_reported()
  local reported = batch.reported
  if not reported then
    return false
  end
  return queue.now_ms - reported.at_ms < Limits.deadlock_suspected_ms or WindDown.awaited_job(queue, reported.child) == reported.id
end

local awaited_id, awaited_topic = WindDown.awaited_job(queue, ARGV.id)
if awaited_id and queue.now_ms - (deferred.since_ms or 0) >= Limits.deadlock_suspected_ms and not is_reported() then
  reply[overdue_id_at], reply[overdue_topic_at] = awaited_id, awaited_topic
  batch.reported = { child = ARGV.id, id = awaited_id, at_ms = queue.now_ms }
  Batches.save(queue, deferred.batch, batch)
end
return reply
