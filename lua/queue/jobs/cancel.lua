--- queue.cancel: end a message, whatever its state.
-- Promises: no delivery of a cancelled message begins. One that is in flight stays there, and keeps its slot of the ordering
--   key, until it is acknowledged, is nacked or times out. The nodes are notified of its consumer.
--   The unfinished children of a dead parent are cancelled soon after, also those that were redriven.
-- KEYS: fence outcome queue
-- ARGV:
--   id: of the message
-- Replies:
--   OK state:text child_topics?:text: cancelled; cancelling for a message in flight; else the state of a message that had ended
--     before. For a dead parent: the topics in which its dead children can still be redriven, between <nul>
--   MESSAGE_UNKNOWN: there is no such message
-- Complexity: O(log m) with m messages of the topic
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local Ending = require("queue.lib.delivery.ending")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Redrive = require("queue.lib.jobs.redrive")
local Headers = require("queue.lib.storage.headers")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, early_reply = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local id, messages = ARGV.id, queue.messages
if redis.call("HEXISTS", messages, id) == 0 then
  return { MESSAGE_UNKNOWN }
end
local job = JobRecord.read(messages, id)
if job.state then
  return { OK, job.state }
end
local reason = redis.call("HGET", messages, Record.reason_field .. id)
-- Another topic may have it already. A claim without a reason only holds a message back for its rate.
if Record.without_claim(reason) ~= "" and Message.is_being_moved(queue, reason) then
  return { OK, "dead" }
end
Memory.ignore_maxmemory(queue.due)
local child_topics = {}
if job.children and (redis.call("ZSCORE", queue.dead, id) or Headers.was_sent_here(redis.call("HGET", messages, id))) then
  child_topics = Redrive.abandon_children(queue, id, job)
end
local state = Ending.cancel(queue, id, job)
WaitingConsumers.wake(queue)
local reply = { OK, state, child_topics[1] and table.concat(child_topics, "\0") }
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
