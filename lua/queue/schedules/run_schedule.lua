--- queue.run_schedule: publish the message of a schedule now.
-- Promises: the schedule and its next tick stay as they are.
-- KEYS: fence outcome? topic_settings shared due sessions part+
-- ARGV:
--   id: id of the message
--   data?: its payload, opaque bytes; empty = the caller found no such schedule, so only a retry can succeed
--   options?: as in queue.publish
-- Replies:
--   OK id:text: the message is stored
--   SCHEDULE_UNKNOWN: there is no such schedule
-- Complexity: O(s log m) with s subscriptions, at most 500, and m messages of one
--- @use lib/clock, lib/idempotency, queue/lib/fan_out, queue/lib/options
local early_reply = find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
if ARGV.data == "" then
  return { SCHEDULE_UNKNOWN }
end
local queues, config, is_current = queues_from(
  KEYS, FIRST.part, KEYS.topic_settings, KEYS.due, KEYS.sessions, KEYS.shared, redis_now_ms()
)
if not is_current then
  return refuse_subscribed(config)
end
local present = {}
local refusal, excess = admit_to_all(queues, config, 1, function()
  return ARGV.id
end, present, true)
if refusal then
  return refusal
end
make_room(queues, excess)
store_for_all(queues, ARGV.id, "0", ARGV.data, named_options(unpack_options(ARGV.options)[1]), 1, present)
wake_in_all(queues)
return keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, ARGV.id })
