--- queue.undo_children: mark a page of the children of a removed step as undone, and cancel the unfinished ones.
-- Promises: no redrive in this topic runs these children afterwards. They are handled from last to first, because cancelling an
--   earlier child would start the next one with the same ordering key.
-- KEYS: fence queue
-- ARGV:
--   stem: common prefix of the children's ids
--   count: how many children, from the first, are not marked yet
--   parent_queue?: the parent's queue; empty = also mark children that an imported copy of the parent shares
-- Replies:
--   OK left moved dead_letter_topic:text groups:bytes are_shared?: left is the count for the next call.
--     moved counts the page's children that have moved to another topic, where they are not marked.
--     dead_letter_topic is this topic's setting. groups has the grandchildren, packed as in queue/lib/jobs/wind_down.
--     are_shared = 1 if nothing was marked, because a copy of the parent shares the children
-- Complexity: O(n log m) with n children, at most 200, within the read budget, and m messages of the topic
-- Retry: always safe

-- Called after queue.rerun has removed a step that had children. The new run starts its own children, so the old ones must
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
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
if ARGV.parent_queue ~= "" and Children.are_shared(queue, ARGV.stem, ARGV.parent_queue) then
  return { OK, 0, 0, "", cmsgpack.pack({}), 1 }
end
local left, moved, groups = tonumber(ARGV.count), 0, {}
local page_end = math.max(left - Limits.jobs_at_once_max, 0)
local dead_letter_topic = queue.config.dead_letter_topic
Memory.ignore_maxmemory(queue.messages)
while left > page_end and ReadBudget.has_room(queue) do
  left = left - 1
  local id = Children.child_id(ARGV.stem, left)
  local state, job = Children.state_of_child(queue, id)
  -- A dead child that has job.state has already moved. In a topic with a dead-letter topic, any other is about to move.
  if state == "dead" and (job.state or dead_letter_topic) then
    moved = moved + 1
  end
  if job.children then
    local journal = ReadBudget.count_read(queue, (Journal.read(queue.messages, id)))
    for _, group in ipairs(WindDown.groups_in(queue, journal)) do
      groups[#groups + 1] = group
    end
  end
  ChildStop.stop(queue, id, true)
end
WaitingConsumers.wake(queue)
return { OK, left, moved, dead_letter_topic or "", cmsgpack.pack(groups) }
