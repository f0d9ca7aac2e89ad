--- queue.stop_children: cancel a page of a job's children, and check whether they have settled.
-- Promises: a missing child counts as ended, and cannot be published afterwards. Children are handled from last to first,
--   because cancelling an earlier child would start the next one with the same ordering key. A child that is marked as undone
--   passes the mark to its own children before it settles. After a rerun or the cancellation of a dead parent, no child is
--   awaited, and children that a copy of the parent shares are left alone.
-- KEYS: fence queue
-- ARGV:
--   stem: common prefix of the children's ids
--   topic_name: name of this topic
--   parent: the parent's queue, id and step, separated by <nul>
--   is_concluded?: 1 = the step is concluded, so all children were published
--   count: total number of children
--   offset: how many of the last children to skip
--   undoes?: 1 = mark the children as undone, so that no redrive runs them
--   supersedes?: 1 = a new run follows, so also mark their cleanups as superseded
--   awaits_missing?: 1 = a missing child has not settled, because it may still be imported
--   never_waits?: 1 = the parent's saga_wait is never, so a child need not settle
--   times_wait?: 1 = measure how long the parent has waited for a child that keeps running
-- Replies:
--   OK stopped settled has_dead awaited_id:text awaited_topic:text wait?:text: stopped counts the children that the call has
--     handled, and settled those before the first unsettled one. has_dead = 1 if a settled child or one of its descendants is a
--     dead letter. awaited_id is the job that the unsettled child waits for, or that child itself. awaited_topic is empty for
--     this topic. With times_wait, wait is recent for the first minute, then overdue once, and otherwise empty
-- Complexity: O(n log m) with n children, at most 200, within the read budget, and m messages of the topic
-- Retry: always safe

-- A wind-down cancels and awaits the children of a job that has ended, before that job's cleanups run
-- (see queue/lib/jobs/wind_down). The partition owner calls this script in the children's queue, and stores the result with
-- queue.advance_wind_down in the parent's queue. A node also calls it when a running job cancels a step with children.
--
-- A child has settled when it has ended, its own wind-down is over, and no cleanup that its parent awaits is active. A child's id
-- is made of the stem, a prefix that all children of the step share, and the child's index. The read budget limits the bytes that
-- one call reads (see queue/lib/storage/read_budget).
local Memory = require("lib.memory")
local Limits = require("limits")
local ChildStop = require("queue.lib.delivery.child_stop")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Chain = require("queue.lib.jobs.chain")
local WindDown = require("queue.lib.jobs.wind_down")
local Children = require("queue.lib.steps.children")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local stem, count = ARGV.stem, tonumber(ARGV.count)
local undoes, supersedes = ARGV.undoes == "1", ARGV.supersedes == "1"
local parent_queue, parent_id = Children.parse_parent(ARGV.parent)
-- A wind-down is unawaited if it was begun by a rerun, or by the cancellation of a dead parent.
local is_unawaited = parent_id and WindDown.is_unawaited(parent_id)
-- An import into another topic makes a copy of the parent, which may still need these children. A cancelled parent that has
-- moved to a dead-letter topic looks like such a copy too. So after a cancellation, children count as shared only while their
-- batch has a `check`, which means that they are still kept for some parent.
local may_be_shared = is_unawaited and (undoes or Children.read(queue, stem, 0).check)
if may_be_shared and Children.are_shared(queue, stem, parent_queue) then
  local skipped = count - ARGV.offset
  return { OK, skipped, skipped, 0, "", "", "" }
end
local never_waits = is_unawaited or ARGV.never_waits == "1"

-- Records in the child's wind-down that this parent must be checked when it ends. The children's batch cannot report that: it
-- reports only a child's first end, and the wind-down may have begun later.
local function await_wind_down(id)
  local wind_down = WindDown.read(queue, id)
  if wind_down and wind_down.waiter ~= ARGV.parent then
    wind_down.waiter = ARGV.parent
    WindDown.save(queue, id, wind_down)
  end
end

-- Returns the reply's `wait`. A wait for a child that has ended is reported by queue.check_child_wait instead.
local function time_wait_for(id)
  if Children.state_of_child(queue, id) ~= "unfinished" then
    return ""
  end
  local batch, wait = Children.read(queue, stem, count), "recent"
  if not batch.running or batch.running.id ~= id then
    batch.running = { id = id, since_ms = queue.now_ms }
  elseif batch.running.is_reported then
    return ""
  elseif queue.now_ms - batch.running.since_ms >= Limits.deadlock_suspected_ms then
    batch.running.is_reported, wait = true, "overdue"
  end
  Children.save(queue, batch, stem, ARGV.topic_name, ARGV.parent)
  return wait
end

Memory.ignore_maxmemory(queue.messages)
if ARGV.is_concluded ~= "1" then
  Children.save(queue, Children.read(queue, stem, count), stem, ARGV.topic_name, ARGV.parent) -- all count as published
end
local stopped, settled, has_dead, unsettled_id = 0, 0, false, nil
while stopped < math.min(count - ARGV.offset, Limits.jobs_at_once_max) and ReadBudget.has_room(queue) do
  stopped = stopped + 1
  local id = Children.child_id(stem, count - ARGV.offset - stopped)
  ChildStop.stop(queue, id, undoes, supersedes)
  -- All children are stopped, but only those before the first unsettled one count as settled.
  if not unsettled_id then
    local state, job = Children.state_of_child(queue, id)
    local is_pending = state == "unfinished" or Chain.is_unsettled(queue.messages, id)
    local awaits_end = is_pending and not never_waits
    local awaits_missing = state == "vanished" and ARGV.awaits_missing == "1"
    if awaits_end or awaits_missing then
      unsettled_id = id
    else
      local may_have_dead = is_pending and WindDown.keep_unawaited_child(queue, id, job)
      settled, has_dead = settled + 1, has_dead or may_have_dead or state == "dead" or job.has_dead_descendants
    end
  end
end
WaitingConsumers.wake(queue)
local awaited_id, awaited_topic
if unsettled_id then
  await_wind_down(unsettled_id)
  awaited_id, awaited_topic = WindDown.awaited_job(queue, unsettled_id)
end
local wait = unsettled_id and ARGV.times_wait == "1" and time_wait_for(unsettled_id) or ""
return { OK, stopped, settled, has_dead and 1 or 0, awaited_id or unsettled_id or "", awaited_topic or "", wait }
