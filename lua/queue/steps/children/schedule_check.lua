--- queue.schedule_check: finish a claimed check of a step's children and schedule the next, or request a check now.
-- Promises: a check that was requested after the claim stays due. Children are checked until all are released. Their batch is
--   kept a little longer, so that a delayed request does not publish them again.
-- KEYS: fence queue
-- ARGV:
--   check: name of the check (see queue/lib/steps/child_checks)
--   claimed_until?: end of the claim, from ChildChecks.claim; empty = request a check now
--   released?: how many children are released now, empty = the parent still waits
-- Replies:
--   OK: the check is finished or requested, if it still applies
-- Complexity: O(log m) with m messages of the topic
-- Retry: always safe

-- A parent job and its children may be in different partitions, so the partition owner compares them in a background check. The
-- check wakes the parent if the children have ended, and releases the children once the parent no longer needs them.
-- queue.process_due claims a due check by postponing it, so the check runs again if the node fails before it calls this script.
local Memory = require("lib.memory")
local ChildChecks = require("queue.lib.steps.child_checks")
local Children = require("queue.lib.steps.children")
local Due = require("queue.lib.storage.due")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local check, field, now_ms = ARGV.check, ChildChecks.batch_field_of(ARGV.check), queue.now_ms
local batch = Record.read_packed(queue.messages, field)
local released_batch_keep_ms = 60000 -- how long the batch's record outlives the release of its children

-- Makes the check due now, if its batch of children or its wind-down (see queue/lib/jobs/wind_down) still exists.
local function request_check()
  local is_wind_down = string.sub(check, 1, 1) == Record.wind_down_field and redis.call("HEXISTS", queue.messages, check) == 1
  if is_wind_down or batch.check == check then
    ChildChecks.schedule(queue, check, now_ms)
  end
end

-- Removes the claimed check. Returns false, and leaves the check, if it was requested or claimed again in the meantime.
local function end_claim()
  return ChildChecks.is_still_claimed(queue, check, ARGV.claimed_until) and redis.call("ZREM", queue.expiring, check) == 1
end

local function schedule_next_check()
  batch.has_ended, batch.released = nil, tonumber(ARGV.released) or 0
  if ARGV.released == "" then
    ChildChecks.schedule(queue, check, ChildChecks.periodic_check_at(now_ms, batch[Children.opened_at]))
  elseif batch.released < batch.positions then
    ChildChecks.schedule(queue, check, now_ms)
  else
    batch.check = nil
    redis.call("ZADD", queue.expiring, now_ms + released_batch_keep_ms, field)
    Due.process_by(queue, now_ms + released_batch_keep_ms)
  end
  redis.call("HSET", queue.messages, field, cmsgpack.pack(batch))
end

Memory.ignore_maxmemory(queue.messages)
if ARGV.claimed_until == "" then
  request_check()
elseif end_claim() and batch.check == check then
  schedule_next_check()
end
return { OK }
