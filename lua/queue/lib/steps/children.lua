-- Tracks the child jobs that one step of a parent job has enqueued. This state is in the children's queue.
--
-- A child's id is `stem-index`, where the stem is the same for all children of the step. The children form a batch (see
-- queue/lib/jobs/batches) that is named after the stem, and has these further fields:
--   check        the children's check (see queue/lib/steps/child_checks). It is removed once all of them are released
--   parents      a set of queue<nul>id<nul>step. It has several entries if an import has copied the parent to another topic
--   positions    how many children have been published
--   opened_at    when the batch was opened, which distinguishes it from an earlier batch of the same children
--   has_ended    set from the end of the last pending child until the parent has been woken
--   reported     the last warning about a long wait: the unsettled `child`, the `id` of the job that it named, and its time `at_ms`
--   running      the cancelled child that a running parent waits for: its `id`, `since_ms`, and whether that wait `is_reported`
--   released     how many children have been released
--
-- A child has the longest possible keep_ms, so that the parent can read its result. When the parent no longer needs it, the child
-- is "released", and the `own_keep_ms` in its job record applies.
local Limits = require("limits")
local ChildChecks = require("queue.lib.steps.child_checks")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local Children = {}

-- `opened_at` is stored under the name "stem", although it is not the stem of the ids. Every batch and its jobs use that field to
-- distinguish the batch from earlier ones of the same name.
Children.opened_at = "stem"

function Children.child_id(stem, index)
  return stem .. "-" .. index
end

function Children.is_child_id(id)
  return string.find(id, "^child%-%x+%-%d+$") ~= nil
end

-- Returns the queue and the job id in an entry of `parents`.
function Children.parse_parent(parent)
  return string.match(parent, "^(%Z*)%z(%Z*)")
end

-- Returns a child's state and its job record. The state is how the child ended, "unfinished", or "vanished" if it does not exist.
function Children.state_of_child(queue, id)
  local job = JobRecord.read(queue.messages, id)
  if job.state then
    return job.state, job
  elseif redis.call("HEXISTS", queue.messages, id) == 0 then
    return "vanished", job
  end
  return redis.call("ZSCORE", queue.dead, id) and "dead" or "unfinished", job
end

-- Deletes the note that this job holds the ordering key while it awaits children. Call this when the job frees the ordering key,
-- or awaits no more children.
function Children.forget_key_holder(queue, id, key)
  if redis.call("HGET", queue.messages, Record.key_holder_field .. key) == id then
    redis.call("HDEL", queue.messages, Record.key_holder_field .. key)
  end
end

-- Returns the batch of these children, or a new batch if none is stored. A batch does not survive an export or the deletion of
-- its topic, so the caller passes the number of children that the parent knows to be `published`.
function Children.read(queue, stem, published)
  local batch = Record.read_packed(queue.messages, Record.batch_field .. stem)
  if not batch.parents then
    batch = { parents = {}, total = 0, pending = 0, failed = 0, positions = 0, [Children.opened_at] = queue.now_ms .. "" }
  end
  batch.positions = math.max(batch.positions, published)
  return batch
end

-- Returns whether an imported copy of the parent, outside `parent_queue`, has waited for these children since their last check.
function Children.are_shared(queue, stem, parent_queue)
  for parent in pairs(Children.read(queue, stem, 0).parents) do
    if Children.parse_parent(parent) ~= parent_queue then
      return true
    end
  end
  return false
end

-- Writes the batch, registers `parent` as waiting for it, and starts its periodic check if it has none.
function Children.save(queue, batch, stem, topic, parent)
  local is_checked = batch.check
  batch.check, batch.parents[parent], batch.released, batch.total = ChildChecks.check_of(stem, topic), true, 0, batch.positions
  redis.call("HSET", queue.messages, Record.batch_field .. stem, cmsgpack.pack(batch))
  Queue.index(queue)
  Queue.mark_jobs(queue)
  if not is_checked then
    redis.call("ZREM", queue.expiring, Record.batch_field .. stem)
    ChildChecks.schedule(queue, batch.check, queue.now_ms + Limits.children_check_ms_min)
  end
end

-- Adds an unfinished child, whose job record is `job`, to the batch as pending. The caller must save the batch.
function Children.adopt(queue, batch, stem, id, job)
  JobRecord.join_children(queue.messages, id, job, stem, batch[Children.opened_at])
  batch.pending = batch.pending + 1
end

return Children
