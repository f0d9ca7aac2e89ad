-- Stops one child job during a wind-down, after its parent has ended or was restarted or rerun (see queue/lib/jobs/wind_down).
-- The children of a step that the parent cancels are stopped in the same way.
local Ending = require("queue.lib.delivery.ending")
local Redrive = require("queue.lib.jobs.redrive")
local WindDown = require("queue.lib.jobs.wind_down")
local Children = require("queue.lib.steps.children")
local Journal = require("queue.lib.steps.journal")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")

local ChildStop = {}

local function mark_child_stopped(queue, id, job, undoes, is_superseded)
  Queue.mark_jobs(queue)
  JobRecord.mark_stopped(queue.messages, id, job, undoes, is_superseded)
end

-- Cancels the child if it is unfinished. `undoes` means that the parent's work is being undone, and `supersedes` that the parent
-- starts again from the beginning.
--
-- A child that has ended is marked with these flags if it is dead or has children, so that no redrive runs it or its descendants.
-- It passes the flags on to its own children through a wind-down. The marks in its job record ensure that this happens only once.
function ChildStop.stop(queue, id, undoes, supersedes)
  local state, job = Children.state_of_child(queue, id)
  local is_done_without_children = state == "done" and not job.children
  local may_be_redriven = state == "dead" or job.children -- the child itself, or a descendant
  if state == "unfinished" then
    mark_child_stopped(queue, id, job, undoes)
    if not job.is_cancelled then
      Ending.cancel(queue, id, job)
    end
  elseif undoes and state == "vanished" then
    -- The child's record is gone, but its wind-down may remain. If that lacks one of the flags, it restarts with the same
    -- children.
    local wind_down = WindDown.read(queue, id)
    local lacks_flag = wind_down and (not wind_down.undoes or supersedes and not wind_down.supersedes)
    if lacks_flag then
      WindDown.begin(queue, id, {}, true, supersedes)
    end
  elseif supersedes and not job.is_superseded and not is_done_without_children then
    mark_child_stopped(queue, id, job, undoes, true)
    Redrive.supersede_run(queue, id, job, ReadBudget.count_read(queue, (Journal.read(queue.messages, id))))
  elseif undoes and not job.is_undone and may_be_redriven then
    mark_child_stopped(queue, id, job, undoes)
    local journal = ReadBudget.count_read(queue, (Journal.read(queue.messages, id)))
    WindDown.begin(queue, id, WindDown.groups_in(queue, journal), true)
  end
end

return ChildStop
