-- Jobs: messages that are kept after their end, report progress, are being cancelled, or belong to a batch. The first one sets
-- `has_jobs` in the settings of its queue. Other queues do none of this work.
--
-- A finished message keeps its fields (see queue/lib/storage/record), so nothing is copied and its id stays taken.
--
-- Nodes are notified of jobs on one channel: `e` or `c`, the queue's key `ready`, <nul>, and the id of a message that has ended or
-- the consumer whose message is being cancelled (simpul_server/queue/jobs/job_notices.py).
local Batches = require("queue.lib.jobs.batches")
local Chain = require("queue.lib.jobs.chain")
local Cleanup = require("queue.lib.jobs.cleanup")
local WindDown = require("queue.lib.jobs.wind_down")
local ChildChecks = require("queue.lib.steps.child_checks")
local Children = require("queue.lib.steps.children")
local Due = require("queue.lib.storage.due")
local JobRecord = require("queue.lib.storage.job_record")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")

local Job = {}

local jobs_channel = ":jobs"
local end_notice, cancel_notice = "e", "c"

function Job.is_finished(messages, id)
  return redis.call("HEXISTS", messages, Record.result_field .. id) == 1
end

function Job.is_cancelled(queue, id)
  return queue.config.has_jobs and JobRecord.read(queue.messages, id).is_cancelled
end

function Job.notify_cancel(queue, consumer)
  redis.pcall("PUBLISH", Due.wake_channel_of(queue.due) .. jobs_channel, cancel_notice .. queue.ready .. "\0" .. consumer)
end

-- The ids of the first finished messages that are kept no longer than `until_ms`.
function Job.first_finished(queue, until_ms, count)
  return redis.call("ZRANGEBYSCORE", queue.expiring, Scores.finished_band, Scores.finished_band + until_ms, "LIMIT", 0, count)
end

-- Starts what waits for the end of a job: its wind-down and cleanups, the next cleanup of its chain, and its batch. Returns whether
-- its slot of the ordering key stays taken.
local function start_followers(queue, id, how, key, job)
  local keeps_slot, is_deferred = false, false
  local must_count = job.batch and not job.is_counted
  local failed = how == "done" and 0 or 1
  -- A job that was removed or moved may be about to return, so its children are left to their periodic check.
  local has_ended = how ~= "removed" and how ~= "dead"
  local may_release_cleanups = job.has_cleanups and how ~= "done"
  -- Without cleanups, a wind-down serves only a waiting parent, or passes a mark on.
  local may_be_awaited = job.children and (job.in_saga or job.is_superseded or (job.has_cleanups and job.batch))
  if has_ended and (may_release_cleanups or may_be_awaited) then -- rare
    local cause = how == "buried" and "dead" or how
    keeps_slot = Cleanup.end_saga_run(queue, id, job, may_release_cleanups and cause, key)
    -- The batch of a child counts it only once it has settled.
    if must_count and Children.is_child_id(id) and Chain.is_unsettled(queue.messages, id) then
      is_deferred = Batches.defer_count(queue, id, job, failed, 0)
    end
  elseif has_ended then
    ChildChecks.check_children_of(queue, job)
  end
  if job.cleanup_of then -- rare
    if how == "buried" then
      WindDown.keep_for_dead_descendants(queue, job.cleanup_of)
    end
    Chain.advance(queue, id, job.cleanup_of)
    Batches.count_if_settled(queue, job.cleanup_of)
  end
  if job.children and key ~= "" and not keeps_slot then -- rare
    Children.forget_key_holder(queue, id, key)
  end
  -- An import removes an outdated job after it has released that job's cleanups.
  if (job.cleanup_of or how == "removed") and key ~= "" and not keeps_slot then -- rare
    keeps_slot = Cleanup.keep_slot_for_next_cleanup(queue, job.cleanup_of or id, key)
  end
  if must_count then
    JobRecord.mark_counted(queue.messages, id, job, how == "buried")
    if not is_deferred then
      Batches.count_member(queue, job, failed)
    end
  end
  return keeps_slot
end

-- What the end of a message means for jobs: its cleanups are released, its batch counts it, and its waiters are notified. `how` and
-- `key` as in Ending.end_message; `how` is buried for a message that stays as a dead letter. Returns whether the message is kept as
-- finished, and the ordering key whose slot the caller must free, or an empty text.
function Job.finish(queue, id, how, key, result)
  local messages, now_ms = queue.messages, queue.now_ms
  local job = JobRecord.read(messages, id)
  -- A job with a state has finished before, and is not kept again.
  local keep_ms = not job.state and (job.keep_ms or queue.config.keep_finished_ms) or 0
  if job.has_stream and queue.with_streams then
    table.insert(queue.with_streams, id) -- for queue.purge
  end
  if job.group and Record.read_packed(messages, Record.coalesce_field .. job.group).id == id then
    redis.call("HDEL", messages, Record.coalesce_field .. job.group)
  end
  if (job.has_cleanups and how ~= "done") or job.cleanup_of or job.children or (job.batch and not job.is_counted) then -- rare
    local keeps_slot = start_followers(queue, id, how, key, job)
    if keeps_slot then
      key = ""
    end
  end
  if keep_ms == 0 then
    return false, key
  end
  queue.notices = queue.notices or Due.wake_channel_of(queue.due) .. jobs_channel
  redis.pcall("PUBLISH", queue.notices, end_notice .. queue.ready .. "\0" .. id)
  if how == "dropped" and job.has_cleanups then
    how = "expired" -- it stays known, or an outbox would publish the job that was just undone
  elseif how == "buried" or how == "removed" or how == "dropped" then
    return false, key
  end
  redis.call("HDEL", messages, Record.reserve_field .. id)
  JobRecord.mark_finished(messages, id, job, how, now_ms, result or "")
  if how == "cancelled" or how == "expired" then
    redis.call("HDEL", messages, Record.reason_field .. id, Record.place_field .. id, Record.traceback_field .. id)
  end
  -- Whole seconds, so that a busy queue removes many in one step and is not due all the time.
  local until_ms = math.ceil((now_ms + keep_ms) / 1000) * 1000
  -- The jobs of one call mostly share this time, so its score is formatted once.
  if queue.kept_until ~= until_ms then
    queue.kept_until = until_ms
    queue.kept_score = string.format("%.0f", Scores.finished_band + until_ms)
    Due.wake_owner_by(queue, until_ms)
  end
  redis.call("ZADD", queue.expiring, queue.kept_score, id)
  return true, key
end

return Job
