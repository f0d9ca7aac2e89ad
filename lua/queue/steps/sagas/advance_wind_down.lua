--- queue.advance_wind_down: store the progress of a wind-down, and end the wind-down if all children have settled.
-- Promises: when the wind-down ends, the job's first cleanup gets the slot of the ordering key. Until then the wind-down is
--   checked repeatedly, with no timeout. A check of an earlier revision stores nothing.
-- KEYS: fence queue
-- ARGV:
--   id: id of the job
--   revision: revision of the wind-down that was checked. It changes when the wind-down begins again
--   claimed_until: end of the caller's claim on the check, from ChildChecks.claim
--   progress: new value of the wind-down's field `progress`, packed
-- Replies:
--   OK waiter?:text is_overdue?: if the wind-down has ended, waiter is the parent job whose wind-down should be checked now.
--     is_overdue = 1 if the wind-down has lasted a minute, and the job that it awaits has not been reported yet. That happens at
--     most once a minute
-- Complexity: O(s log m) with s steps that have children, at most 1000, and m messages of the topic
-- Retry: always safe

-- A wind-down cancels and awaits the children of a job that has ended, before that job's cleanups run (see
-- queue/lib/jobs/wind_down). A child has settled when it has ended, its own wind-down is over, and no cleanup that its parent
-- awaits is active. With the setting saga_wait = never, every child counts as settled once it has been asked to stop.
-- There is one exception, with any setting. For a minute after the wind-down was imported, a missing child that a step still awaits
-- has not settled, because it may be imported too (see awaits_missing in queue.stop_children).
--
-- By default, a wind-down keeps its job's slot of the ordering key, so that the cleanups run before the next message with that
-- ordering key. A slot is the right of one such message to be delivered.
--
-- The children may be in other partitions. So the partition owner, the node that runs the background tasks, checks them with
-- queue.stop_children in their queues, and then calls this script in the parent's queue with what it has found.
local Memory = require("lib.memory")
local Limits = require("limits")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Batches = require("queue.lib.jobs.batches")
local Chain = require("queue.lib.jobs.chain")
local WindDown = require("queue.lib.jobs.wind_down")
local ChildChecks = require("queue.lib.steps.child_checks")
local Children = require("queue.lib.steps.children")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local id, field, now_ms = ARGV.id, Record.wind_down_field .. ARGV.id, queue.now_ms
-- The bounds of the polling interval. A check is triggered at once at the end of a child's wind-down, or of the children that a
-- step was still awaiting. Any other change is found only by polling.
local poll_ms_min, poll_ms_max = 100, 10000
local wind_down = WindDown.read(queue, id)
Memory.ignore_maxmemory(queue.messages)
if not wind_down then
  -- Remove the leftover check. Scheduled checks are members of `expiring` (see queue/lib/steps/child_checks).
  redis.call("ZREM", queue.expiring, field)
  return { OK }
elseif wind_down.revision ~= tonumber(ARGV.revision) then
  return { OK }
end
local progress, total = cmsgpack.unpack(ARGV.progress), 0
for _, group in ipairs(wind_down.groups) do
  total = total + group.count
end

-- Stores the progress and schedules the next check. While a job is awaited, the interval is a quarter of the wind-down's age.
-- Otherwise there are more children to visit, so the next check is due at once.
local function check_again()
  wind_down.progress = progress
  WindDown.save(queue, id, wind_down)
  if ChildChecks.is_still_claimed(queue, field, ARGV.claimed_until) then
    local poll_ms = math.min(math.max(math.floor((now_ms - wind_down.since_ms) / 4), poll_ms_min), poll_ms_max)
    ChildChecks.schedule(queue, field, progress.awaited and now_ms + poll_ms or now_ms)
  end
end

-- Deletes the wind-down, starts the job's first cleanup, and passes on the ordering key.
local function end_wind_down()
  redis.call("HDEL", queue.messages, field)
  redis.call("ZREM", queue.expiring, field)
  -- A later restart must find the dead descendants through this job, to keep them from being redriven. With `supersedes`, the job
  -- was already restarted, and they are marked.
  if progress.has_dead and not wind_down.supersedes then
    WindDown.keep_for_dead_descendants(queue, id)
  end
  -- Start the first cleanup. The second argument names the previous cleanup, and is empty because none is active.
  Chain.advance(queue, "", id)
  Children.forget_key_holder(queue, id, wind_down.key or "")
  Message.release_key_slot(queue, wind_down.key or "")
  Batches.count_if_settled(queue, id)
  -- The children of unfinished steps were kept for this wind-down, and a check now releases them. The job's record may be gone,
  -- so this table stands in for it.
  ChildChecks.check_children_of(queue, { children = WindDown.open_checks(wind_down) })
  WaitingConsumers.wake(queue)
end

if progress.settled < total then
  local reported = wind_down.reported or { at_ms = wind_down.since_ms }
  local is_overdue = progress.awaited and progress.awaited.id ~= reported.id and now_ms - reported.at_ms >= Limits.deadlock_suspected_ms
  if is_overdue then
    wind_down.reported = { id = progress.awaited.id, at_ms = now_ms }
  end
  check_again()
  return { OK, "", is_overdue and 1 or 0 }
end
end_wind_down()
return { OK, wind_down.waiter }
