--- queue.move_in: store messages that are moved here from another topic.
-- Promises: either all messages are stored or none. Each is stored once, however often the move is repeated within an hour.
--   None is stored after their claim has ended, because another caller may have claimed them by then. A move skips
--   deduplication by message id: a message gets the requested name if that is free in the topic, else the id that was made for
--   this move. A message with a name returns to its own topic, and drops no other message there.
-- KEYS: fence topic_settings shared due sessions part+
-- ARGV:
--   subscription?: the only subscription that gets them, empty = all queues that get published messages
--   claimed_until?: end of their claim by the clock of this server, in ms since 1970; empty = they are not claimed
--   options?: for each message priority, ttl_ms, key and headers, packed; empty = no message has any
--   journals?: for each message its journal or an empty text, packed; empty = no message has one
--   id+: id of the message, made for this move
--   name?+: requested id in this topic, empty = use the id above
--   data+: its payload, opaque bytes
-- Replies:
--   OK stored: number of messages that were new
--   CLAIM_EXPIRED now_ms: refused: the claim has ended; now_ms is the time of this server
-- Complexity: O(n s log m) with n messages, at most 100, s subscriptions, at most 16, and m messages of one
local Clock = require("lib.clock")
local Ending = require("queue.lib.delivery.ending")
local Chain = require("queue.lib.jobs.chain")
local Cleanup = require("queue.lib.jobs.cleanup")
local FanOut = require("queue.lib.publishing.fan_out")
local Options = require("queue.lib.publishing.options")
local Due = require("queue.lib.storage.due")
local Flow = require("queue.lib.storage.flow")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local now_ms, subscription, remembered_ms = Clock.now_ms(), ARGV.subscription, 3600000
local queues, config, is_current = FanOut.queues_from(
  KEYS, FIRST.part, KEYS.topic_settings, KEYS.due, KEYS.sessions, KEYS.shared, now_ms
)
if subscription == "" and not is_current then
  return FanOut.refuse_subscribed(config)
end
if subscription ~= "" and (not queues[1].packed_settings or queues[1].config.is_leaving) then
  return { SUBSCRIPTION_UNKNOWN }
end

local function was_moved_in(id)
  for _, queue in ipairs(queues) do
    if tonumber(redis.call("ZSCORE", queue.seen, id) or 0) > now_ms then
      return true
    end
  end
  return false
end

local function is_taken(name)
  for _, queue in ipairs(queues) do
    if redis.call("HEXISTS", queue.messages, name) == 1 then
      return true
    end
  end
  return queues[1].shared and redis.call("HEXISTS", queues[1].shared, name) == 1
end

-- A job that was kept when it moved away as a dead letter makes room for its return. Returns its job record.
local function remove_moved_job(name)
  local moved
  for _, queue in ipairs(queues) do
    local job = queue.config.has_jobs and JobRecord.read(queue.messages, name)
    if job and job.state == "dead" then
      moved = job
      Ending.end_message(queue, name, "removed", "")
    end
  end
  return moved
end

local args_per_message, messages_max = 3, 100
local new, present = {}, {} -- `new` has the positions in ARGV of the ids that were not moved in before
for at = FIRST.id, math.min(#ARGV, FIRST.id + args_per_message * messages_max - 1), args_per_message do
  if not was_moved_in(ARGV[at]) then
    new[#new + 1] = at
  end
end
if #new == 0 then
  return { OK, 0 }
end
if ARGV.claimed_until ~= "" and tonumber(ARGV.claimed_until) <= now_ms then
  return { CLAIM_EXPIRED, now_ms }
end
local refusal, excess = FanOut.admit_to_all(queues, config, #new, function(number)
  return ARGV[new[number]]
end, present)
if refusal then
  return refusal
end
local has_returning = false
for _, at in ipairs(new) do
  has_returning = has_returning or ARGV[at + 1] ~= ""
end
for number, queue in ipairs(queues) do
  if has_returning and excess[number] > 0 then
    return { TOPIC_FULL, Queue.length(queue) }
  end
end
FanOut.make_room(queues, excess)

local options = Options.decode(ARGV.options)
local journals = ARGV.journals ~= "" and cmsgpack.unpack(ARGV.journals) or {}
for _, at in ipairs(new) do
  local id, name, data = ARGV[at], ARGV[at + 1], ARGV[at + 2]
  local number = (at - FIRST.id) / args_per_message + 1
  local own, journal = Options.named(options[number]), journals[number] or ""
  local moved = name ~= "" and remove_moved_job(name) or {}
  own.keep_ms = moved.keep_ms
  own.acquire = function(queue, stored_id, key)
    if moved.in_saga then
      JobRecord.create_returned(queue.messages, stored_id, moved.keep_ms)
    end
    if moved.has_stream then
      Queue.mark_jobs(queue)
      JobRecord.mark_has_stream(queue.messages, stored_id, JobRecord.read(queue.messages, stored_id))
    end
    return Chain.acquire_slots(queue, stored_id, key, Cleanup.restore_cleanup_marks(queue, stored_id, own.headers, journal))
  end
  local known_as = name ~= "" and not is_taken(name) and name or id
  for _, queue in ipairs(queues) do
    -- The ids that a queue keeps for deduplication concern only publishes.
    redis.call("ZREM", queue.seen, known_as)
    redis.call("HSET", queue.flow, Flow.sent_here_field, 1)
  end
  local is_stored = FanOut.store_for_all(queues, known_as, "0", data, own, at, present) == 1
  for _, queue in ipairs(queues) do
    if is_stored and journal ~= "" then
      Queue.mark_jobs(queue)
      redis.call("HSET", queue.messages, Record.journal_field .. known_as, journal)
    end
    redis.call("ZADD", queue.seen, now_ms + remembered_ms, id)
    Due.wake_owner_by(queue, now_ms + remembered_ms)
  end
end
FanOut.wake_in_all(queues)
return { OK, #new }
