--- queue.add_task_counts: add a worker's report to the counts of a queue's tasks.
-- Promises: a report that is repeated within an hour counts once. Counts are kept in five-minute buckets for an hour, and in
--   one-hour buckets for a day. A bucket has up to 100 task names, and counts further tasks as "(other)".
-- KEYS: fence task_counts failing_queues reporter+
-- ARGV:
--   sequence: sequence number of the report, which increases with each report of a worker
--   counts: numbers to add, by task and counter, packed
--   failing?: name of the queue, if most attempts of a task in the report have failed, or a job did not fit its worker
-- Replies:
--   OK is_new: 1, or 0 if the report was already counted
-- Complexity: O(t) with t tasks in the bucket

-- Workers count the attempts of each task, the function that a job calls, and report the counts periodically. A bucket has the
-- sums for one interval of time, and is a field of the hash `task_counts` (see queue/lib/storage/task_slots).
local Clock = require("lib.clock")
local TaskSlots = require("queue.lib.storage.task_slots")

local reporter, hour_ms, tasks_max, other = KEYS[FIRST.reporter], 3600000, 100, "(other)"
if tonumber(redis.call("GET", reporter) or 0) >= tonumber(ARGV.sequence) then
  return { OK, 0 }
end
local now_ms, added = Clock.now_ms(), cmsgpack.unpack(ARGV.counts)
redis.call("SET", reporter, ARGV.sequence, "PX", hour_ms)

-- Adds the report to the current bucket of this length. The first report in a bucket also deletes the buckets that are too old.
local function add_to_bucket(minutes, buckets_kept)
  local bucket = TaskSlots.number_at(now_ms, minutes)
  local packed = redis.call("HGET", KEYS.task_counts, TaskSlots.field(minutes, bucket))
  if not packed then
    local latest = tonumber(redis.call("HGET", KEYS.task_counts, TaskSlots.field(minutes, "latest")) or bucket)
    for outdated = latest - buckets_kept, math.min(latest, bucket - buckets_kept - 1) do
      redis.call("HDEL", KEYS.task_counts, TaskSlots.field(minutes, outdated))
    end
    redis.call("HSET", KEYS.task_counts, TaskSlots.field(minutes, "latest"), math.max(bucket, latest))
  end
  local tasks, named = packed and cmsgpack.unpack(packed) or {}, 0
  for task in pairs(tasks) do
    named = named + (task == other and 0 or 1)
  end
  for task, counts in pairs(added) do
    local name = (tasks[task] or named < tasks_max) and task or other
    if not tasks[name] then
      tasks[name], named = {}, named + (name == other and 0 or 1)
    end
    for counter, value in pairs(counts) do
      tasks[name][counter] = (tasks[name][counter] or 0) + value
    end
  end
  redis.call("HSET", KEYS.task_counts, TaskSlots.field(minutes, bucket), cmsgpack.pack(tasks))
end

add_to_bucket(TaskSlots.short_minutes, TaskSlots.short_kept)
add_to_bucket(TaskSlots.long_minutes, TaskSlots.long_kept)
redis.call("PEXPIRE", KEYS.task_counts, 25 * hour_ms)
if ARGV.failing ~= "" then
  local outdated = redis.call("ZCOUNT", KEYS.failing_queues, "-inf", now_ms - hour_ms)
  if outdated > 0 then
    redis.call("ZPOPMIN", KEYS.failing_queues, math.min(outdated, 100))
  end
  redis.call("ZADD", KEYS.failing_queues, now_ms, ARGV.failing)
  redis.call("PEXPIRE", KEYS.failing_queues, hour_ms)
end
return { OK, 1 }
