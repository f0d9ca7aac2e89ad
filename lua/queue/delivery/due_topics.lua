--- queue.due_topics: list a partition's topics that have due work, and say when the next will; called by the partition owner.
-- Promises: changes nothing except the recorded time of the partition owner's next check. That node is woken if a topic needs
--   work before then.
-- KEYS: fence duty due
-- Replies:
--   OK left_ms topics:bytes[]: left_ms is the time until the next topic is due, -1 = never. topics has at most 64 due topics,
--     each named by the Redis key of its ready list
--   DUTY_STALE (from lib/duty): refused: the caller is no longer the partition owner
-- Complexity: O(log t) with t topics for which something will be due

-- The partition owner is the node that runs the partition's background tasks. It calls queue.process_due for each topic in the
-- reply, to handle timed-out deliveries, ended delays and expired messages.
local Clock = require("lib.clock")
local Duty = require("lib.duty")
local Memory = require("lib.memory")
local Due = require("queue.lib.storage.due")

local duty, assignment, node = KEYS.duty, ARGV.assignment, ARGV.node
local refusal = Duty.refusal(duty, assignment, node)
if refusal then
  return refusal
end
local due, now_ms = KEYS.due, Clock.now_ms()
Memory.ignore_maxmemory(KEYS.due)
Duty.take(duty, assignment, node)
-- Besides the topics, `due` has one special member, whose score tells other scripts when the partition owner will check next.
-- It is taken out while the topics are read.
redis.call("ZREM", due, Due.next_check_member)
local topics = redis.call("ZRANGEBYSCORE", due, "-inf", now_ms, "LIMIT", 0, 64)
local next_at = redis.call("ZRANGE", due, 0, 0, "WITHSCORES")[2]
redis.call("ZADD", due, next_at or "+inf", Due.next_check_member)
-- Topics for which nothing will be due have the score +inf.
local is_due = next_at and next_at ~= "inf"
local left_ms = is_due and math.max(math.ceil(tonumber(next_at)) - now_ms, 0) or Due.never
return { OK, left_ms, unpack(topics) }
