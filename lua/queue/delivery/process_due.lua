--- queue.process_due: do the due work of a topic; called by the partition owner.
-- Promises: timed-out deliveries and messages whose delay is over become ready or dead letters. Expired messages are removed,
--   and waiting consumers are woken. queue.consume does the same work, so consumers need not wait for the partition owner.
-- KEYS: fence duty queue
-- Replies:
--   OK moved left_ms forward:text is_idle? checks?:array with_streams?:array: moved is the number of messages moved.
--     left_ms is the time until more work is due, -1 = never.
--     forward is the topic to which the caller should move the dead letters, or empty.
--     is_idle = 1 if the caller should call queue.expire_subscription.
--     checks are the due checks of child jobs (see ChildChecks.claim in queue/lib/steps/child_checks).
--     with_streams has the ids to pass to queue.drop_streams
--   DUTY_STALE (from lib/duty): refused: the caller is no longer the partition owner
-- Complexity: O(log m) with m messages of the topic; processes at most 1000 timed-out deliveries and 100 due messages of each other
--   kind, and wakes at most 1000 consumers; see also queue/lib/storage/compaction

-- The partition owner is the node that runs the partition's background tasks. It calls this script for each topic that
-- queue.due_topics lists. Work that needs other Redis keys or another partition cannot be done here, so the reply asks the node
-- to do it.
local Duty = require("lib.duty")
local Memory = require("lib.memory")
local ProcessDue = require("queue.lib.delivery.process_due")
local Subscription = require("queue.lib.delivery.subscription")
local ChildChecks = require("queue.lib.steps.child_checks")
local Compaction = require("queue.lib.storage.compaction")
local Due = require("queue.lib.storage.due")
local Queue = require("queue.lib.storage.queue")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
local duty, assignment, node = KEYS.duty, ARGV.assignment, ARGV.node
refusal = refusal or Duty.refusal(duty, assignment, node)
if refusal then
  return refusal
end
Memory.ignore_maxmemory(queue.due)
Duty.take(duty, assignment, node)
local checks = queue.config.has_jobs and ChildChecks.claim(queue) or {}
local with_streams = {}
local moved, due_at = ProcessDue.run(queue, with_streams)
-- When nothing else is due, clear the ids of removed messages out of the ready list. If that needs another call, the topic is
-- due again at once.
if (not due_at or due_at > queue.now_ms) and Compaction.compact(queue) then
  due_at = queue.now_ms
  Due.set_time(queue, due_at, nil)
end
local forward = redis.call("EXISTS", queue.dead) == 1 and queue.config.dead_letter_topic or ""
local left_ms = due_at and math.max(due_at - queue.now_ms, 0) or Due.never
local is_idle = Subscription.idle_state(queue) and 1 or 0
if with_streams[1] then
  return { OK, moved, left_ms, forward, is_idle, checks, with_streams }
end
return { OK, moved, left_ms, forward, is_idle, checks[1] and checks }
