--- queue.seen_tasks: read the tasks of the jobs whose ids dedup_ms remembers.
-- Promises: changes nothing.
-- KEYS: fence seen
-- ARGV:
--   ids: ids of the jobs, separated by <nul>
-- Replies:
--   OK tasks:text[]: one for each id. It is empty if no task is remembered
-- Complexity: O(n log m) with n ids, and m that are remembered
-- Retry: read-only
local Clock = require("lib.clock")
local SeenTasks = require("queue.lib.storage.seen_tasks")

local reply, now_ms = { OK }, Clock.now_ms()
for id in string.gmatch(ARGV.ids, "%Z+") do
  reply[#reply + 1] = SeenTasks.task_of(KEYS.seen, id, now_ms)
end
return reply
