--- queue.heartbeat: register a worker of a queue for some time, or unregister it.
-- Promises: a worker keeps its start time as long as it stays registered without a gap. Expired workers are removed by later
--   calls, or when the Redis keys expire.
-- KEYS: fence workers worker_ends
-- ARGV:
--   member: queue<nul>consumer
--   about: metadata of the worker, opaque bytes
--   listed_ms: how long the worker stays registered from now, ms; 0 = unregister it
-- Replies:
--   OK is_listed: 1, or 0 if the worker was unregistered or the partition already has the maximum number of workers
-- Complexity: O(log w) with w workers of the partition; removes at most 100

-- This script maintains the list that queue.workers reads. A worker's entry is a packed list of its start time, the time of its
-- last heartbeat and its metadata.
local Clock = require("lib.clock")
local Limits = require("limits")

local workers, worker_ends, member, now_ms = KEYS.workers, KEYS.worker_ends, ARGV.member, Clock.now_ms()
local listed_ms, ends_at = tonumber(ARGV.listed_ms), tonumber(redis.call("ZSCORE", worker_ends, member) or 0)
local old_entry = ends_at > now_ms and redis.call("HGET", workers, member)
local gone = redis.call("ZRANGEBYSCORE", worker_ends, "-inf", now_ms, "LIMIT", 0, 100)
if listed_ms == 0 then
  gone[#gone + 1] = member
end
if #gone > 0 then
  redis.call("ZREM", worker_ends, unpack(gone, 1, math.min(#gone, 101)))
  redis.call("HDEL", workers, unpack(gone, 1, math.min(#gone, 101)))
end
if listed_ms == 0 or not old_entry and redis.call("ZCARD", worker_ends) >= Limits.partition_workers_max then
  return { OK, 0 }
end
local started_ms = old_entry and cmsgpack.unpack(old_entry)[1] or now_ms
redis.call("HSET", workers, member, cmsgpack.pack({ started_ms, now_ms, ARGV.about }))
redis.call("ZADD", worker_ends, now_ms + listed_ms, member)
redis.call("PEXPIRE", workers, Limits.consume_wait_ms_max + Limits.worker_listed_ms)
redis.call("PEXPIRE", worker_ends, Limits.consume_wait_ms_max + Limits.worker_listed_ms)
return { OK, 1 }
