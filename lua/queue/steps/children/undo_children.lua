--- queue.undo_children: mark a page of the children of a discarded step as undone, and cancel the unfinished ones.
-- Promises: no redrive runs these children afterwards, nor brings them back from a dead-letter topic. They are handled from last
--   to first, because cancelling an earlier child would start the next one with the same ordering key.
-- KEYS: fence queue
-- ARGV:
--   stem: common prefix of the children's ids
--   count: how many children, from the first, are not marked yet
--   parent_queue?: the parent's queue; empty = also mark children that an imported copy of the parent shares
--   supersedes?: 1 = the parent was restarted, so also mark the children's cleanups as superseded
-- Replies:
--   OK left groups:bytes are_shared?: left is the count for the next call.
--     groups has the grandchildren, packed as in queue/lib/jobs/wind_down.
--     are_shared = 1 if nothing was marked, because a copy of the parent shares the children
-- Complexity: O(n log m) with n children, at most 200, within the read budget, and m messages of the topic
-- Retry: always safe

-- Called after a rerun or a restart has discarded a step with children. The new run starts its own, so the old ones must
-- never run again. The partition owner sets the same marks in the background, but a redrive could be faster. So the node calls
-- this script before it responds, and repeats the call for the grandchildren in the reply.
--
-- A child's id is made of the stem, a prefix that all children of the step share, and the child's index. The read budget limits
-- the bytes that one call reads (see queue/lib/storage/read_budget).
local Memory = require("lib.memory")
local Limits = require("limits")
local ChildStop = require("queue.lib.delivery.child_stop")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local WindDown = require("queue.lib.jobs.wind_down")
local Children = require("queue.lib.steps.children")
local Journal = require("queue.lib.steps.journal")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
if ARGV.parent_queue ~= "" and Children.are_shared(queue, ARGV.stem, ARGV.parent_queue) then
  return { OK, 0, cmsgpack.pack({}), 1 }
end
local left, groups = tonumber(ARGV.count), {}
local page_end = math.max(left - Limits.jobs_at_once_max, 0)
Memory.ignore_maxmemory(queue.messages)
while left > page_end and ReadBudget.has_room(queue) do
  left = left - 1
  local id = Children.child_id(ARGV.stem, left)
  if JobRecord.read(queue.messages, id).children then
    local journal = ReadBudget.count_read(queue, (Journal.read(queue.messages, id)))
    for _, group in ipairs(WindDown.groups_in(queue, journal)) do
      groups[#groups + 1] = group
    end
  end
  ChildStop.stop(queue, id, true, ARGV.supersedes == "1")
end
WaitingConsumers.wake(queue)
return { OK, left, cmsgpack.pack(groups) }
