--- queue.failing_queues: list a partition's queues in which a worker has reported that most attempts of a task failed.
-- Promises: changes nothing.
-- KEYS: fence failing_queues
-- ARGV:
--   within_ms: maximum age of that report, ms
-- Replies:
--   OK queues[name:text at_ms:digits]: up to 1000 queues with the Redis time of their latest such report, newest first
-- Complexity: O(log q + n) with q such queues and n listed
-- Retry: read-only
local Clock = require("lib.clock")

local found =
  redis.call("ZREVRANGEBYSCORE", KEYS.failing_queues, "+inf", Clock.now_ms() - ARGV.within_ms, "WITHSCORES", "LIMIT", 0, 1000)
table.insert(found, 1, OK)
return found
