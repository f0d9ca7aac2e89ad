--- queue.release_children: stop keeping a page of a step's children for their parent.
-- Promises: each child is then kept as long as any other job. A dead child is kept at least as long as dead letters are, so
--   that its parent finds the result if both are redriven. The same holds for a child in a saga that has a dead descendant,
--   which may yet have to be marked as undone or superseded.
-- KEYS: fence queue
-- ARGV:
--   stem: common prefix of the children's ids
--   first: index of the first child of the page
--   last: index of the last one
--   is_orphaned?: 1 = the parent is gone
-- Replies:
--   OK orphans:text[]: ids of the unfinished children of a parent that is gone, which the caller must cancel
-- Complexity: O(n log m) with n children, at most 200, and m messages of the topic
-- Retry: always safe

-- Finished children are kept so that their parent job can read their results. The partition owner, the node that runs the
-- background tasks, calls this script once the parent has stored those results or is gone.
--
-- A child's id is made of the stem, a prefix that all children of the step share, and the child's index. The marks of a saga
-- are explained in queue/lib/storage/job_record.
local Memory = require("lib.memory")
local Limits = require("limits")
local Children = require("queue.lib.steps.children")
local Due = require("queue.lib.storage.due")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local Scores = require("queue.lib.storage.scores")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local reply, config = { OK }, queue.config
Memory.ignore_maxmemory(queue.messages)
for index = tonumber(ARGV.first), math.min(ARGV.last, ARGV.first + Limits.jobs_at_once_max - 1) do
  local id = Children.child_id(ARGV.stem, index)
  if redis.call("HEXISTS", queue.messages, id) == 1 then
    local job = JobRecord.read(queue.messages, id)
    local keep_ms = job.own_keep_ms or config.keep_finished_ms or 0
    local is_orphan = not job.state and ARGV.is_orphaned == "1" and not redis.call("ZSCORE", queue.dead, id)
    if is_orphan then
      reply[#reply + 1] = id
    end
    -- Only a finished job has job.state. A child that has none and is no orphan is a dead letter, or has been redriven.
    if not (job.state or is_orphan) or job.state == "dead" or job.has_dead_descendants and not job.is_superseded then
      keep_ms = math.max(keep_ms, config.dead_retention_ms or Limits.dead_retention_ms_default)
    end
    JobRecord.set_keep_ms(queue.messages, id, job, keep_ms)
    if job.state then
      redis.call("ZADD", queue.expiring, Scores.finished_band + (job.finished_ms or queue.now_ms) + keep_ms, id)
    end
  end
end
Due.process_by(queue, queue.now_ms)
return reply
