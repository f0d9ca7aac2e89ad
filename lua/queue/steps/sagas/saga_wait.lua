--- queue.saga_wait: read the setting saga_wait of a parent's queue.
-- Promises: changes nothing.
-- KEYS: fence queue
-- ARGV:
--   id: id of the parent job
-- Replies:
--   OK saga_wait:text is_unfinished frees_slots?: saga_wait is never, always, or empty if it is not set. is_unfinished = 1 if
--     the parent has not ended. frees_slots = 1 if key_hold is while_running
-- Complexity: O(1)
-- Retry: read-only

-- saga_wait says whether a parent job waits for the cleanups of its children, and whether its own cleanups wait for its cancelled
-- children (see queue/lib/jobs/wind_down). The children may be in another partition, where scripts cannot read the parent's
-- settings. So the node reads the setting here at each check.
local Children = require("queue.lib.steps.children")
local Queue = require("queue.lib.storage.queue")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local is_unfinished = Children.state_of_child(queue, ARGV.id) == "unfinished"
return { OK, queue.config.saga_wait or "", is_unfinished and 1 or 0, Queue.frees_key_slots(queue) and 1 or 0 }
