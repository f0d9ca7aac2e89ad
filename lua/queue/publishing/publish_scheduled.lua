--- queue.publish_scheduled: publish the messages of a due schedule, and set its next tick; called by the partition owner.
-- Promises: each tick is published once, because only the schedule's next tick is accepted, and the same call advances it.
--   Nothing is published before it is due by Redis time.
-- KEYS: fence duty topic_settings shared due sessions timetable schedules schedule_names part+
-- ARGV:
--   tick?: packed list of topic<nul>name, the schedule's specification, the due tick, the following tick (empty = none) and the
--     messages' options (see queue.coalesce). Ticks are decimal strings
--   id+: id of a message
--   data+: its payload, opaque bytes
-- Replies:
--   OK fired: 1 if the tick was published; 0 if it is not due or not the next one, or the schedule has changed
--   TOPIC_FULL (from queue/lib/publishing/store): refused: the messages would exceed the queue's max_length
--   DUTY_STALE (from lib/duty): refused: the caller is no longer the partition owner
-- Complexity: O(n s log m) with n messages, at most 100, s subscriptions, at most 16, and m messages of one

-- A tick is a time at which a schedule publishes. The partition owner, the node that runs the partition's background tasks,
-- finds due ticks with queue.due_schedules. It builds their messages, computes the following tick and calls this script. A
-- schedule that has no following tick is deleted.
--
-- `part+` in the header stands for the Redis keys of each receiving queue: the subscriptions that the node knows, or else the
-- topic's own queue. If the node's list is out of date, the reply TOPIC_SUBSCRIBED gives it the current one.
local Clock = require("lib.clock")
local Duty = require("lib.duty")
local FanOut = require("queue.lib.publishing.fan_out")
local Ticks = require("queue.lib.publishing.ticks")
local Due = require("queue.lib.storage.due")

local duty, assignment, node = KEYS.duty, ARGV.assignment, ARGV.node
local refusal = Duty.refusal(duty, assignment, node)
if refusal then
  return refusal
end
local tick_index, schedules, schedule_names = KEYS.timetable, KEYS.schedules, KEYS.schedule_names
local now_ms = Clock.now_ms()
local member, spec, expected_tick, next_at, options = unpack(cmsgpack.unpack(ARGV.tick))
local stored_tick = redis.call("ZSCORE", tick_index, member)
local is_due = stored_tick and tonumber(stored_tick) == tonumber(expected_tick) and tonumber(stored_tick) <= now_ms
-- A different specification means that the schedule has changed since the caller read it, so the messages may be outdated.
if not is_due or redis.call("HGET", schedules, member) ~= spec then
  return { OK, 0 }
end
local queues, config, is_current = FanOut.queues_from(
  KEYS, FIRST.part, KEYS.topic_settings, KEYS.due, KEYS.sessions, KEYS.shared, now_ms
)
if not is_current then
  return FanOut.refuse_subscribed(config)
end
local messages = {}
for at = FIRST.id, #ARGV, 2 do
  local id, data, count = ARGV[at], ARGV[at + 1], #messages
  messages[count + 1], messages[count + 2], messages[count + 3] = id, "0", data
end
refusal = Ticks.publish(queues, config, messages, options)
if refusal then
  return refusal
end
Duty.take(duty, assignment, node)
if next_at ~= "" then
  Due.set_next_tick(tick_index, member, next_at)
else
  redis.call("ZREM", tick_index, member)
  redis.call("ZREM", schedule_names, member)
  redis.call("HDEL", schedules, member)
end
return { OK, 1 }
