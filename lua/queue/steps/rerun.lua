--- queue.rerun: remove a step and all later ones from the journal of a job, and let the job run again.
-- Promises: a skipped job is unchanged. Any other has all its attempts again. One that had ended loses its expiry, and goes to the
--   end of its ordering key; any other keeps its expiry, and its slot if it holds one. The children of removed steps are
--   cancelled and marked as undone by a wind-down. The journal records the rerun as an error of attempt 0.
-- KEYS: fence outcome queue
-- ARGV:
--   id: of the job
--   name: of the step
--   stored_before_ms?: only if the step is older than this time, empty = any
--   signals?: keep or drop by base name, as a MessagePack map. The job is skipped if it has another signal that no kept wait has
--     received
--   dry_run?: 1 = nothing is changed
-- Replies:
--   OK reason:text step_count? steps?:array signals?:array groups?:bytes: why the job is skipped (see
--     simpul_server/queue/steps/rerun.py), or empty; how many steps the rerun removes, and the first 100 names; the signals that
--     need a choice; the children of the removed steps, packed as in queue/lib/jobs/wind_down
-- Complexity: O(b + log m) with b bytes in the journal, about 1 MiB at most, and m messages of the topic
local Idempotency = require("lib.idempotency")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local CleanupEntry = require("queue.lib.jobs.cleanup_entry")
local WindDown = require("queue.lib.jobs.wind_down")
local ChildChecks = require("queue.lib.steps.child_checks")
local Children = require("queue.lib.steps.children")
local Journal = require("queue.lib.steps.journal")
local JournalCut = require("queue.lib.steps.journal_cut")
local JournalEntry = require("queue.lib.steps.journal_entry")
local JournalFailures = require("queue.lib.steps.journal_failures")
local Due = require("queue.lib.storage.due")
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
local is_dry_run = ARGV.dry_run == "1"

local function respond(reply)
  if is_dry_run then
    return reply
  end
  return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
end

-- Read the job.
local id, messages = ARGV.id, queue.messages
local record, delivered, reason = unpack(redis.call("HMGET", messages, id, Record.delivery_field .. id, Record.reason_field .. id))
if not record then
  return respond({ OK, "unknown" })
end
local job = JobRecord.read(messages, id)
local text = Journal.read(messages, id) or ""
local named_step = JournalEntry.find(text, JournalEntry.step_section, ARGV.name)
  or JournalEntry.find(text, JournalEntry.open_section, ARGV.name)
local priority, expires_at, key = Record.attributes_of(record)
local is_dead = redis.call("ZSCORE", queue.dead, id) ~= false
local is_finished = job.state ~= nil
local has_ended = is_dead or is_finished

local function has_or_had_cleanups()
  return job.has_cleanups
    or job.had_cleanups
    or CleanupEntry.has_cleanup(text, "released") -- an import does not mark these in the job record
    or redis.call("HEXISTS", messages, Record.chain_field .. id) == 1
end

local function why_job_is_skipped()
  local stored_before_ms = tonumber(ARGV.stored_before_ms) or math.huge
  if named_step and JournalEntry.stored_ms_of(named_step) >= stored_before_ms then
    return "step_newer"
  elseif job.state == "dead" or Headers.was_sent_here(record) or (is_dead and Message.is_being_moved(queue, reason)) then
    return "moved"
  elseif job.state == "cancelled" or job.state == "expired" then
    return job.state
  elseif job.in_saga or job.cleanup_of or job.is_undone or job.is_superseded then
    return "in_saga"
  elseif has_or_had_cleanups() then
    return "has_cleanups"
  elseif redis.call("ZSCORE", queue.inflight, id) then
    return "running"
  elseif not has_ended and expires_at > 0 and expires_at <= queue.now_ms then
    return "expired"
  elseif is_finished and Children.is_child_id(id) then
    return "finished_child"
  elseif not named_step then
    return job.is_journal_dropped and "journal_dropped" or "step_missing"
  end
end

-- Decide whether it runs again, and what is removed.
local skip_reason = why_job_is_skipped()
if skip_reason then
  return respond({ OK, skip_reason })
end
local cut = JournalCut.at(text, named_step)
if JournalFailures.has_step_after_failure(cut.steps) then
  return respond({ OK, "continued_after_failure" })
end
local choices = ARGV.signals ~= "" and cmsgpack.unpack(ARGV.signals) or {}
local signal_names = JournalCut.signal_names(cut)
local step_names, names_max = {}, 100
for number = 1, math.min(#cut.steps, names_max) do
  step_names[number] = JournalEntry.parse(cut.steps[number])
end
for _, name in ipairs(signal_names) do
  if not choices[name] then
    return respond({ OK, "has_signals", #cut.steps, step_names, signal_names })
  end
end
local reply = { OK, "", #cut.steps, step_names, signal_names }
if is_dry_run then
  return reply
end

-- A check finds that the step of the children is gone, and cancels them.
local function cancel_removed_children()
  local checks = {}
  for _, step in ipairs(cut.steps) do
    if JournalEntry.state_of(step) == "children" then
      local check = ChildChecks.check_of_step(step)
      ChildChecks.schedule(queue, check, queue.now_ms)
      table.insert(checks, check)
    end
  end
  if #checks > 0 and job.children then
    JobRecord.forget_children(messages, id, job, checks)
    if not next(job.children) then
      Children.forget_key_holder(queue, id, key)
    end
  end
end

local function requeue_ended_job()
  redis.call("ZREM", is_dead and queue.dead or queue.expiring, id)
  redis.call(
    "HDEL", messages, Record.delivery_field .. id, Record.reason_field .. id, Record.traceback_field .. id,
    Record.progress_field .. id
  )
  if expires_at > 0 then
    redis.call("HSET", messages, id, Record.without_expiry(record))
  end
  if is_finished then
    JobRecord.mark_unfinished(messages, id, job)
  end
  if Message.acquire_key_slot(queue, id, key) then
    Message.make_ready_from_now(queue, id, priority)
  end
  WaitingConsumers.wake(queue)
end

-- The record of the delivery stays, because it says whether the job holds a slot of its ordering key.
local function wake_unfinished_job()
  if delivered then
    redis.call("HSET", messages, Record.delivery_field .. id, Record.with_attempt(delivered, 0))
  end
  -- A delayed message with a reason is held back by a rate, and returns by itself.
  if not reason and redis.call("ZADD", queue.delayed, "XX", "CH", queue.now_ms, id) == 1 then
    Due.wake_owner_by(queue, queue.now_ms)
  end
end

-- Write the journal, undo the removed children, and let the job run.
Journal.replace(queue, id, JournalCut.apply(text, cut, choices))
Journal.add_error(queue, id, 0, "rerun from step " .. ARGV.name)
cancel_removed_children()
local groups = WindDown.groups_in(queue, table.concat(cut.steps))
if #groups > 0 then
  WindDown.begin_unawaited(queue, groups)
  reply[#reply + 1] = cmsgpack.pack(groups)
end
if has_ended then
  requeue_ended_job()
else
  wake_unfinished_job()
end
return respond(reply)
