--- queue.end_claim: end the claim on dead letters.
-- Promises: messages that have moved to another topic are removed here, or kept as finished. Otherwise they return to their
--   state before the claim. Messages that another caller has claimed since are left alone.
-- KEYS: fence outcome queue
-- ARGV:
--   claimed_until: end of the claim, from the reply of queue.claim
--   has_moved?: 1 = the messages are in another topic now, empty = they are not
--   restarted?: 1 = jobs have moved without their journals
--   id+: id of a message
-- Replies:
--   OK ended old_children?:array: ended is the number of claims that ended. old_children has two values for each restarted job
--     that had children: its id, and their groups, packed as in queue/lib/jobs/wind_down
-- Complexity: O(n log m) with n messages, at most 100, and m dead letters

-- This is the last call of a move between topics, after queue.claim has locked the messages here and queue.move_in has tried to
-- store them at the destination. The claim's end time identifies the claim.
local Idempotency = require("lib.idempotency")
local Ending = require("queue.lib.delivery.ending")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Redrive = require("queue.lib.jobs.redrive")
local Journal = require("queue.lib.steps.journal")
local DeadOrder = require("queue.lib.storage.dead_order")
local Due = require("queue.lib.storage.due")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, early_reply = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local ended, old_children = 0, {}

local function supersede_run(id)
  local groups = Redrive.supersede_run(queue, id, JobRecord.read(queue.messages, id), Journal.read(queue.messages, id) or "")
  if groups[1] then
    table.insert(old_children, id)
    table.insert(old_children, cmsgpack.pack(groups))
  end
end

-- Removes the claim from a message. A dead letter stays dead. A message that was ready has been delayed during the claim, and
-- returns to the head of the queue.
local function restore(id, reason)
  if redis.call("ZREM", queue.delayed, id) == 0 then
    redis.call("HSET", queue.messages, Record.reason_field .. id, Record.without_claim(reason))
    return
  end
  redis.call("HDEL", queue.messages, Record.reason_field .. id)
  Message.make_ready(queue, id, (Record.attributes_of(redis.call("HGET", queue.messages, id) or "")), true)
end

-- Go through the ids backwards, so that messages that return to the head of the queue keep their order.
for at = math.min(#ARGV, FIRST.id + 99), FIRST.id, -1 do -- at most 100, as in queue.claim
  local id = ARGV[at]
  local reason = redis.call("HGET", queue.messages, Record.reason_field .. id)
  if reason and Record.claimed_until(reason) == tonumber(ARGV.claimed_until) then
    if ARGV.has_moved == "1" and ARGV.restarted == "1" and queue.config.has_jobs then
      supersede_run(id)
    end
    if ARGV.has_moved == "1" and queue.config.dead_letter_topic then
      DeadOrder.note_move(queue, id)
    end
    -- A dead job that has moved ends here as "dead", so that its state can still be queried if finished jobs are kept.
    if ARGV.has_moved == "1" and queue.config.has_jobs and redis.call("ZSCORE", queue.dead, id) then
      restore(id, reason)
      Ending.discard(queue, id, "dead")
    elseif ARGV.has_moved == "1" then
      Ending.discard(queue, id, "removed")
    else
      restore(id, reason)
    end
    ended = ended + 1
  end
end
WaitingConsumers.wake(queue)
-- After a successful move, wake the partition owner to send the next dead letters to the dead-letter topic at once.
if ARGV.has_moved == "1" and queue.config.dead_letter_topic then
  Due.process_by(queue, queue.now_ms)
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, { OK, ended, old_children[1] and old_children })
