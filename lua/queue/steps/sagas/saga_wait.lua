--- queue.saga_wait: read the setting saga_wait of a parent's queue.
-- Promises: changes nothing.
-- KEYS: fence queue
-- ARGV:
--   id: of the parent
-- Replies:
--   OK saga_wait:text is_unfinished frees_slots?: never, always, or empty; 1 if the parent has not ended; 1 if key_hold is
--     while_running
-- Complexity: O(1)
-- Retry: read-only
local Children = require("queue.lib.steps.children")
local Queue = require("queue.lib.storage.queue")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local is_unfinished = Children.state_of_child(queue, ARGV.id) == "unfinished"
return { OK, queue.config.saga_wait or "", is_unfinished and 1 or 0, Queue.frees_key_slots(queue) and 1 or 0 }
