--- queue.undo_children: mark a page of the children of a removed step as undone, and cancel the unfinished ones.
-- Promises: no redrive of this topic runs them afterwards. The last child goes first, because cancelling an earlier one of an
--   ordering key would start the next.
-- KEYS: fence queue
-- ARGV:
--   stem: of the children's ids
--   count: how many children, from the first, are not marked yet
--   parent_queue?: as in `parents` of queue/lib/steps/children, empty = shared children are marked, too
-- Replies:
--   OK left moved dead_letter_topic:text groups:bytes are_shared?: the count for the next call; how many of the page have moved to
--     another topic, where they have no mark; the setting of this topic; the children of the page's children, packed as in
--     queue/lib/jobs/wind_down; 1 if none is marked, because a copy of the parent shares them
-- Complexity: O(n log m) with n children, at most 200, within the read budget, and m messages of the topic
-- Retry: always safe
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
  -- A dead letter that is about to move counts, too.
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
