-- Schedules work for the partition owner, which is the node that runs a partition's background tasks.
--
-- The sorted set `due` has a member for each queue: the name of its Redis key `ready`. The score is the time at which the queue
-- next needs work, such as the end of a delay. The sorted set `timetable` does the same for schedules.
local Limits = require("limits")

local Due = {}

-- A special member of `due` and `timetable`, whose score is the time of the partition owner's next check. A script that schedules
-- earlier work must wake the partition owner.
Due.next_check_member = ""

-- Replies have this value instead of the time until the next work, if no work is scheduled.
Due.never = -1

-- Returns the Pub/Sub channel on which scripts wake nodes, given any Redis key of a partition. All partitions share this channel.
function Due.wake_channel_of(key)
  return (string.gsub(key, "{p%d+}:.*$", "wake"))
end

local function notify_partition_owner(due_set, due_ms)
  local next_check_at = redis.call("ZSCORE", due_set, Due.next_check_member)
  if not next_check_at or tonumber(due_ms) < tonumber(next_check_at) then
    redis.pcall("PUBLISH", Due.wake_channel_of(due_set), "@" .. due_set)
  end
end

-- Makes the partition owner process the queue no later than `at`. `known` is the queue's current score in `due`. Without it, the
-- score is overwritten even if it is earlier.
function Due.set_time(queue, at, known)
  if known and tonumber(known) <= at then
    return
  end
  redis.call("ZADD", queue.due, at, queue.ready)
  notify_partition_owner(queue.due, at)
end

-- Like Due.set_time, for a caller that has not read the queue's score.
function Due.process_by(queue, at)
  Due.set_time(queue, at, redis.call("ZSCORE", queue.due, queue.ready))
end

-- Sets the time at which a schedule next publishes, which is "+inf" for a paused schedule. `tick_index` is the Redis key
-- `timetable`, and `member` is topic<nul>name.
function Due.set_next_tick(tick_index, member, at)
  redis.call("ZADD", tick_index, at, member)
  if at ~= "+inf" then
    notify_partition_owner(tick_index, at)
  end
end

-- Schedules the work for a new dead letter: its move to the dead-letter topic, or else the end of its retention.
function Due.process_dead_letter(queue)
  local retention_ms = queue.config.dead_retention_ms or Limits.dead_retention_ms_default
  Due.process_by(queue, queue.config.dead_letter_topic and queue.now_ms or queue.now_ms + retention_ms)
end

return Due
