-- The children of a step, in their own queue. They are a batch that is named after the stem of their ids, and has also:
--   check      see queue/lib/steps/child_checks; missing once all children are released
--   parents    a set with the parent's queue, id and step, between <nul>. An import into another topic adds a copy of the parent
--   positions  how many children have been published
--   opened_at  when the batch was opened, which distinguishes it from an earlier one of the same children
--   has_ended  set when the last pending child ends, until the parent has been woken
--   is_reported  see queue.check_child_wait
--   released   how many children are no longer kept for the parent
-- A child is kept for the longest time possible until its release. Its job_field has its `own_keep_ms` meanwhile.
local Limits = require("limits")
local ChildChecks = require("queue.lib.steps.child_checks")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local Children = {}

-- The key under which every batch, and each of its members, stores what distinguishes it from earlier batches of its name.
Children.opened_at = "stem"

function Children.child_id(stem, index)
  return stem .. "-" .. index
end

function Children.is_child_id(id)
  return string.find(id, "^child%-%x+%-%d+$") ~= nil
end

-- The queue and the id in a member of `parents`.
function Children.parse_parent(parent)
  return string.match(parent, "^(%Z*)%z(%Z*)")
end

-- How a child has ended, or unfinished; and its job record.
function Children.state_of_child(queue, id)
  local job = JobRecord.read(queue.messages, id)
  if job.state then
    return job.state, job
  elseif redis.call("HEXISTS", queue.messages, id) == 0 then
    return "vanished", job
  end
  return redis.call("ZSCORE", queue.dead, id) and "dead" or "unfinished", job
end

-- Call this when a job that holds an ordering key waits for no more children.
function Children.forget_key_holder(queue, id, key)
  if redis.call("HGET", queue.messages, Record.key_holder_field .. key) == id then
    redis.call("HDEL", queue.messages, Record.key_holder_field .. key)
  end
end

-- The batch of these children. An export or the deletion of the topic loses it; the parent then knows how many were `published`.
function Children.read(queue, stem, published)
  local batch = Record.read_packed(queue.messages, Record.batch_field .. stem)
  if not batch.parents then
    batch = { parents = {}, total = 0, pending = 0, failed = 0, positions = 0, [Children.opened_at] = queue.now_ms .. "" }
  end
  batch.positions = math.max(batch.positions, published)
  return batch
end

-- Whether a copy of the parent, in another queue than `parent_queue`, has waited for these children since their last check.
function Children.are_shared(queue, stem, parent_queue)
  for parent in pairs(Children.read(queue, stem, 0).parents) do
    if Children.parse_parent(parent) ~= parent_queue then
      return true
    end
  end
  return false
end

-- Writes the batch, for a parent that waits for it.
function Children.save(queue, batch, stem, topic, parent)
  local is_checked = batch.check
  batch.check, batch.parents[parent], batch.released, batch.total = ChildChecks.check_of(stem, topic), true, 0, batch.positions
  redis.call("HSET", queue.messages, Record.batch_field .. stem, cmsgpack.pack(batch))
  Queue.list(queue)
  Queue.mark_jobs(queue)
  if not is_checked then
    redis.call("ZREM", queue.expiring, Record.batch_field .. stem)
    ChildChecks.schedule(queue, batch.check, queue.now_ms + Limits.children_check_ms_min)
  end
end

-- Makes an unfinished child a pending member of the batch. `job`: its job record.
function Children.adopt(queue, batch, stem, id, job)
  JobRecord.join_children(queue.messages, id, job, stem, batch[Children.opened_at])
  batch.pending = batch.pending + 1
end

return Children
