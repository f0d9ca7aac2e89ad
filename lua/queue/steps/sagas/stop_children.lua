--- queue.stop_children: cancel a page of the children of a job that winds down, and find whether they have settled.
-- Promises: a missing child has ended, and is not published afterwards. The last child goes first, because cancelling an earlier
--   one of an ordering key would start the next. A child that is marked as undone passes that on to its own children before it
--   settles. The wind-down of a rerun, or of a dead parent's cancel, awaits no child, and leaves those that a copy of the
--   parent shares.
-- KEYS: fence queue
-- ARGV:
--   stem: of the children's ids
--   topic_name: of this topic
--   parent: see queue/lib/steps/children
--   is_concluded?: 1 = the step is concluded, so all children were published
--   count: of all children
--   offset: how many of the last children to skip
--   undoes?: 1 = mark them as undone (see queue/lib/storage/job_record)
--   supersedes?: 1 = also mark their cleanups as superseded
--   awaits_missing?: 1 = a missing child has not settled, because it may still be imported
--   never_waits?: 1 = the parent's saga_wait is never, so a child need not settle
-- Replies:
--   OK stopped settled has_dead awaited_id:text awaited_topic:text: how many children the call has reached, and how many of these
--     before the first unsettled one; 1 if a dead letter is among the latter or below them; the job that the unsettled one waits
--     for, or itself. The topic is empty if it is this one
-- Complexity: O(n log m) with n children, at most 200, within the read budget, and m messages of the topic
-- Retry: always safe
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
local is_rerun = parent_id and WindDown.is_unawaited(parent_id)
-- A cancelled parent may have moved to a dead-letter topic. It looks like a copy then, but no parent waits for released children.
local may_be_shared = is_rerun and (undoes or Children.read(queue, stem, 0).check)
if may_be_shared and Children.are_shared(queue, stem, parent_queue) then
  local skipped = count - ARGV.offset
  return { OK, skipped, skipped, 0, "", "" }
end
local never_waits = is_rerun or ARGV.never_waits == "1"

-- A batch reports only the first end of a child, and not that of a wind-down which began later.
local function await_wind_down(id)
  local wind_down = WindDown.read(queue, id)
  if wind_down and wind_down.waiter ~= ARGV.parent then
    wind_down.waiter = ARGV.parent
    WindDown.save(queue, id, wind_down)
  end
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
return { OK, stopped, settled, has_dead and 1 or 0, awaited_id or unsettled_id or "", awaited_topic or "" }
