--- queue.process_due: do the due work of a topic; called by the partition owner.
-- Promises: timed-out deliveries and messages whose delay is over become ready or dead letters, messages whose ttl_ms has passed
--   are removed, and waiting consumers are woken. queue.consume does the same work, so consumers need not wait for the owner.
-- KEYS: fence duty queue
-- Replies:
--   OK moved left_ms forward:text is_idle? checks?:array with_streams?:array:
--     number of messages moved; time until the next work is due, -1 = none; topic to which the
--     dead letters should be sent, empty = none
--     is_idle = 1 when queue.expire_subscription is to be called; checks: see ChildChecks.claim in queue/lib/steps/child_checks
--     with_streams: the removed jobs for queue.drop_streams
-- Complexity: O(log m) with m messages of the topic; processes at most 1000 timed-out deliveries and 100 due messages of each other
--   kind, and wakes at most 1000 consumers; see also queue/lib/storage/compaction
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
local moved, at = ProcessDue.run(queue, with_streams)
if (not at or at > queue.now_ms) and Compaction.compact(queue) then
  at = queue.now_ms
  Due.set_time(queue, at, nil)
end
local forward = redis.call("EXISTS", queue.dead) == 1 and queue.config.dead_letter_topic or ""
local left_ms = at and math.max(at - queue.now_ms, 0) or Due.never
local is_idle = Subscription.idle_state(queue) and 1 or 0
if with_streams[1] then
  return { OK, moved, left_ms, forward, is_idle, checks, with_streams }
end
return { OK, moved, left_ms, forward, is_idle, checks[1] and checks }
