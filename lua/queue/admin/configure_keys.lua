--- queue.configure_keys: change the limits of single ordering keys, and pause or resume them.
-- Promises: all changes are made, or none. Only the named limits are set or reset. They also apply to existing messages, and
--   waiting consumers are woken if a change lets them have messages. A message keeps a slot that it holds.
-- KEYS: fence outcome queue
-- ARGV:
--   changes: packed list of maps with key, and perhaps key_concurrency and key_rate. 0 resets a limit. No key appears twice
--   is_forced?: 1 = set limits even for too many keys, or in a topic that has subscriptions and no messages; empty = refuse that
--   fingerprint?: hash of the request, empty without a request id. It is listed here to keep its position
--   keep_ms?: how long the outcome is kept, ms
--   pauses?: packed map from keys of `changes` to their new pauses, empty = none changes. A pause is a map with for_ms, with
--     until_ms, or with neither if it lasts until the key is resumed. One that has ended resumes the key
-- Replies:
--   OK total: the number of ordering keys that have limits or a pause
--   TOPIC_IN_USE why:text position: refused: the change at this position, from 0, would break the order of existing messages
--   KEY_LIMITS_FULL limit: refused: more than this many ordering keys would have limits
--   SUBSCRIPTION_REQUIRED: refused: the limits would have no effect, because only the topic's subscriptions get messages
-- Complexity: O(n + k log m) with n changes, at most 1000, k messages that they release, at most 1000, and m messages of the
--   queue; wakes at most 1000

-- See queue/lib/storage/key_limits for how the limits are stored, and queue/lib/delivery/key_slots for slots.
local Idempotency = require("lib.idempotency")
local Limits = require("limits")
local KeySlots = require("queue.lib.delivery.key_slots")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Due = require("queue.lib.storage.due")
local KeyLimits = require("queue.lib.storage.key_limits")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local Rate = require("queue.lib.storage.rate")

local queue, early_reply = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local config = queue.config
local pauses = ARGV.pauses ~= "" and cmsgpack.unpack(ARGV.pauses) or {}

-- Returns an ordering key's own limit after a change, or nil for none.
local function changed(before, requested)
  if requested == 0 then
    return nil
  end
  return requested or before
end

-- Returns the end of an ordering key's pause after a change, or nil for none.
local function changed_pause(before, requested)
  local paused_until = before
  if requested then
    paused_until = requested.for_ms and queue.now_ms + requested.for_ms or requested.until_ms or KeyLimits.until_resumed
  end
  return paused_until and paused_until > queue.now_ms and paused_until or nil
end

-- Returns the limits that a change leads to, and what it means for the key's messages and for the count of keys with limits.
local function plan_of(change)
  local old_concurrency, old_rate, old_paused_until = KeyLimits.read(queue, change.key)
  local concurrency, rate = changed(old_concurrency, change.key_concurrency), changed(old_rate, change.key_rate)
  local paused_until = changed_pause(old_paused_until, pauses[change.key])
  return {
    key = change.key,
    concurrency = concurrency,
    rate = rate,
    paused_until = paused_until,
    old_slots = old_concurrency or config.key_concurrency or 1,
    new_slots = concurrency or config.key_concurrency or 1,
    uses_slots = Message.used_key_slots(queue, change.key) > 0,
    raises_rate = (rate or config.key_rate or math.huge) > (old_rate or config.key_rate or math.huge),
    shortens_pause = (paused_until or 0) < (old_paused_until or 0),
    added = ((concurrency or rate or paused_until) and 1 or 0) - ((old_concurrency or old_rate or old_paused_until) and 1 or 0),
  }
end

local plans, total, sets_limit = {}, config.key_limits or 0, false
for number, change in ipairs(cmsgpack.unpack(ARGV.changes)) do
  local plan = plan_of(change)
  if plan.uses_slots and KeySlots.breaks_order(plan.old_slots, plan.new_slots, Queue.frees_key_slots(queue)) then
    return { TOPIC_IN_USE, "key_concurrency", number - 1 }
  end
  plans[number] = plan
  total = total + plan.added
  local sets_pause = pauses[change.key] and plan.paused_until
  sets_limit = sets_limit or sets_pause or (change.key_concurrency or 0) > 0 or (change.key_rate or 0) > 0
end
-- The pauses of nacks may have exceeded the limit already, which must not prevent a reset, a resume or an import.
if ARGV.is_forced ~= "1" and total > math.max(Limits.limited_keys_max, config.key_limits or 0) then
  return { KEY_LIMITS_FULL, Limits.limited_keys_max }
end
if sets_limit and config.subscriptions and ARGV.is_forced ~= "1" and Queue.length(queue) == 0 then
  return { SUBSCRIPTION_REQUIRED }
end

Queue.mark_special(queue)
config.key_limits = total > 0 and total or nil
local steps_left = Limits.key_concurrency_max -- bounds the work for the messages of all these keys together
for _, plan in ipairs(plans) do
  KeyLimits.write(queue, plan.key, plan.concurrency, plan.rate, plan.paused_until)
  if plan.uses_slots and plan.new_slots ~= plan.old_slots then
    KeySlots.note_changed_limit(queue)
    steps_left = KeySlots.fill_key(queue, plan.key, steps_left)
  end
  -- This also applies to a key without messages: its next one would inherit the due time of those that were removed.
  if plan.raises_rate or plan.shortens_pause then
    steps_left = Rate.end_hold(queue, plan.key, steps_left)
  end
end
Queue.save_settings(queue)
-- Wake the partition owner, the node that runs the topic's background work, to find what is due under the new limits.
Due.process_by(queue, queue.now_ms)
WaitingConsumers.wake(queue)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, total })
