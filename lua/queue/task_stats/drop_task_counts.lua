--- queue.drop_task_counts: remove the counts of a queue's tasks.
-- Promises: repeating a report that was already counted does not bring its counts back.
-- KEYS: fence task_counts failing_queues
-- ARGV:
--   name: name of the queue
-- Replies:
--   OK: the counts are removed
-- Complexity: O(log q) with q failing queues
local Memory = require("lib.memory")

Memory.ignore_maxmemory(KEYS.fence)
redis.call("DEL", KEYS.task_counts)
redis.call("ZREM", KEYS.failing_queues, ARGV.name)
return { OK }
