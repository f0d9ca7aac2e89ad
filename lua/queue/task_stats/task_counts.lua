--- queue.task_counts: read the recent counts of a queue's tasks.
-- Promises: changes nothing.
-- KEYS: fence task_counts
-- ARGV:
--   minutes: minimum length of the period to read, up to a day
-- Replies:
--   OK since_ms slots:bytes[]: since_ms is the Redis time at which the period begins. slots has the packed counts of each time
--     bucket that is not empty (see queue.add_task_counts)
-- Complexity: O(t) with t tasks in each of at most 25 buckets
-- Retry: read-only
local Clock = require("lib.clock")
local TaskSlots = require("queue.lib.storage.task_slots")

local bucket_minutes = tonumber(ARGV.minutes) <= 60 and TaskSlots.short_minutes or TaskSlots.long_minutes
local last = TaskSlots.number_at(Clock.now_ms(), bucket_minutes)
local first = last - math.min(math.ceil(ARGV.minutes / bucket_minutes), TaskSlots.long_kept)
local reply = { OK, first * bucket_minutes * 60000 }
for bucket = first, last do
  reply[#reply + 1] = redis.call("HGET", KEYS.task_counts, TaskSlots.field(bucket_minutes, bucket)) or nil
end
return reply
