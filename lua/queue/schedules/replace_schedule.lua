--- queue.replace_schedule: replace or remove a schedule's definition, unless it has changed since the caller read it.
-- Promises: the next tick of a replaced schedule stays. Nothing changes while the topic has subscriptions, because the caller
--   knows only the workers of the topic's own queue.
-- KEYS: fence topic_settings timetable schedules schedule_names
-- ARGV:
--   member: topic<nul>name
--   expected: the definition that the caller has read, as queue.schedules returns it
--   definition?: the new definition, with the same times; empty = remove the schedule
-- Replies:
--   OK is_changed: 1, or 0 if nothing was changed
-- Complexity: O(log s) with s schedules of the partition

-- Nodes call this script for the schedule of a task that its workers no longer declare.
local Due = require("queue.lib.storage.due")
local Queue = require("queue.lib.storage.queue")

local member = ARGV.member
local config = Queue.with_settings({}, redis.call("GET", KEYS.topic_settings)).config
if config.subscriptions or redis.call("HGET", KEYS.schedules, member) ~= ARGV.expected then
  return { OK, 0 }
end
if ARGV.definition == "" then
  redis.call("ZREM", KEYS.timetable, member)
  redis.call("ZREM", KEYS.schedule_names, member)
  redis.call("HDEL", KEYS.schedules, member)
  return { OK, 1 }
end
redis.call("HSET", KEYS.schedules, member, ARGV.definition)
-- The partition owner may have read the old definition for a due tick, which it then cannot publish. This makes it read again.
local next_tick = redis.call("ZSCORE", KEYS.timetable, member)
if next_tick and next_tick ~= "inf" then
  Due.set_next_tick(KEYS.timetable, member, next_tick)
end
return { OK, 1 }
