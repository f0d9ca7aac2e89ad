-- Counts the jobs of a batch as they end, and starts the batch's final message after the last one (see queue.batch).
--
-- The children of a step also form a batch (see queue/lib/steps/children). Their last end schedules a check that wakes the
-- parent.
local Limits = require("limits")
local Chain = require("queue.lib.jobs.chain")
local ChildChecks = require("queue.lib.steps.child_checks")
local Due = require("queue.lib.storage.due")
local Headers = require("queue.lib.storage.headers")
local Message = require("queue.lib.storage.message")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local Batches = {}

-- Writes a batch. If the batch is closed and all its jobs have ended, this also releases the final message. That happens only
-- once, because a closed batch accepts no more jobs and each job is counted once.
function Batches.save(queue, name, batch)
  local messages = queue.messages
  local field = Record.batch_field .. name
  local id = batch.then_id -- the final message
  redis.call("HSET", messages, field, cmsgpack.pack(batch))
  if not id or batch.pending > 0 then
    return
  end
  redis.call("ZADD", queue.expiring, queue.now_ms + Limits.batch_known_ms, field)
  Due.process_by(queue, queue.now_ms + Limits.batch_known_ms)
  -- The final message waits in `ordering_queue`, with the batch's field name as its ordering key. If it is not there, it was
  -- removed, and its id may now belong to another message.
  local member = Record.ordering_member(field, 0, id)
  if redis.call("ZREM", queue.ordering_queue, member) == 1 then
    local record = Headers.with_batch_counts(ReadBudget.read_record(queue, id), batch.total, batch.failed)
    local priority, _, key = Record.attributes_of(record)
    redis.call("HSET", messages, id, record)
    redis.call("HDEL", messages, Record.member_field .. id)
    if Message.acquire_key_slot(queue, id, key) then
      Message.make_ready_from_now(queue, id, priority)
    end
  end
end

-- Counts the end of one job. `member.batch` is the batch's name, and `member.stem` distinguishes it from other batches that have
-- had this name. `failed` is 1 if the job failed, and 0 otherwise.
function Batches.count_member(queue, member, failed)
  local batch = Record.read_packed(queue.messages, Record.batch_field .. member.batch)
  if not batch.pending or batch.stem ~= member.stem then
    return
  end
  batch.pending = batch.pending - 1
  batch.failed = batch.failed + failed
  if batch.check and batch.pending == 0 then
    batch.has_ended = true
    ChildChecks.schedule(queue, batch.check, queue.now_ms)
  end
  Batches.save(queue, member.batch, batch)
end

-- Keeps an ended child pending in its batch until it has settled, which means that its own children and its awaited cleanups have
-- ended too (see Chain.is_unsettled). Returns false if its count in this batch was already deferred.
--
-- After `check_in_ms`, a node checks whether the parent should go on waiting (simpul_server/duties/child_waits.py).
function Batches.defer_count(queue, id, member, failed, check_in_ms)
  local earlier = Record.read_packed(queue.messages, Record.uncounted_field .. id)
  local deferred = { batch = member.batch, stem = member.stem, failed = failed, since_ms = earlier.since_ms or queue.now_ms }
  redis.call("HSET", queue.messages, Record.uncounted_field .. id, cmsgpack.pack(deferred))
  if not earlier.batch then
    ChildChecks.schedule(queue, Record.uncounted_field .. id, queue.now_ms + check_in_ms)
  end
  return earlier.stem ~= member.stem
end

function Batches.count_deferred(queue, id)
  local deferred = Record.read_packed(queue.messages, Record.uncounted_field .. id)
  if deferred.batch then
    redis.call("HDEL", queue.messages, Record.uncounted_field .. id)
    redis.call("ZREM", queue.expiring, Record.uncounted_field .. id)
    Batches.count_member(queue, deferred, deferred.failed)
  end
end

-- Counts a job's end in its batch, if that was deferred and the job has now settled. Call this after Chain.advance.
function Batches.count_if_settled(queue, id)
  if not Chain.is_unsettled(queue.messages, id) then
    Batches.count_deferred(queue, id)
  end
end

return Batches
