--- queue.cancel: end a message, whatever its state.
-- Promises: a cancelled message is not delivered again. A message in flight stays in flight, and keeps its slot of the ordering
--   key, until it is acknowledged, is nacked or times out. The nodes are notified, so that they can ask its consumer to stop.
--   The unfinished children of a dead parent job are cancelled soon afterwards, including redriven ones.
-- KEYS: fence outcome queue
-- ARGV:
--   id: id of the message
-- Replies:
--   OK state:text child_topics?:text: state is cancelled, or cancelling for a message in flight, or the state in which the
--     message had already ended. child_topics, separated by <nul>, are the topics in which a dead parent's dead children can
--     still be redriven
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
-- A dead letter that is being moved (see queue.claim) cannot be cancelled, because the other topic may already have it. A claim
-- with an empty reason is not a move: it only holds the message back for a rate limit.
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
