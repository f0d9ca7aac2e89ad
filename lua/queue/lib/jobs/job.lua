-- Jobs: messages that are kept after their end, report progress, are being cancelled, or belong to a batch. The first one sets
-- `has_jobs` in the settings of its queue. Other queues do none of this work.
--
-- A finished message keeps its fields (see queue/lib/storage/record), so nothing is copied and its id stays taken.
--
-- Nodes are notified of jobs on one channel: `e` or `c`, the queue's key `ready`, <nul>, and the id of a message that has ended or
-- the consumer whose message is being cancelled (simpul_server/queue/jobs/job_notices.py).
--- @use queue/lib/jobs/batches, queue/lib/jobs/chain, queue/lib/jobs/cleanup, queue/lib/jobs/wind_down
--- @use queue/lib/steps/child_checks, queue/lib/steps/children, queue/lib/storage/due, queue/lib/storage/job_record
--- @use queue/lib/storage/record, queue/lib/storage/scores

local jobs_channel = ":jobs"

local function is_finished(messages, id)
  return redis.call("HEXISTS", messages, result_field .. id) == 1
end

local function is_cancelled(queue, id)
  return queue.config.has_jobs and read_job(queue.messages, id).is_cancelled
end

local function notify_cancel(queue, consumer)
  redis.pcall("PUBLISH", wake_channel_of(queue.due) .. jobs_channel, "c" .. queue.ready .. "\0" .. consumer)
end

-- The ids of the first finished messages that are kept no longer than `until_ms`.
local function first_finished(queue, until_ms, count)
  return redis.call("ZRANGEBYSCORE", queue.expiring, finished_band, finished_band + until_ms, "LIMIT", 0, count)
end

-- Starts what waits for the end of a job. Returns whether its slot of the ordering key stays taken.
local function start_followers(queue, id, how, key, job)
  local keeps_slot, is_deferred = false, false
  local must_count = job.batch and not job.is_counted
  local failed = how == "done" and 0 or 1
  -- A job that was removed or moved may be about to return, so its children are left to their periodic check.
  local has_ended = how ~= "removed" and how ~= "dead"
  local may_release_cleanups = job.has_cleanups and how ~= "done"
  -- Without cleanups, a wind-down serves only a waiting parent, or passes a mark on.
  local may_be_awaited = job.children and (job.in_saga or job.is_superseded or job.has_cleanups and job.batch)
  if has_ended and (may_release_cleanups or may_be_awaited) then -- rare
    keeps_slot = end_saga_run(queue, id, job, may_release_cleanups and (how == "buried" and "dead" or how), key)
    if must_count and is_child_id(id) and is_unsettled(queue.messages, id) then
      is_deferred = defer_count(queue, id, job, failed, 0)
    end
  elseif has_ended then
    check_children_of(queue, job)
  end
  if job.cleanup_of then -- rare
    if how == "buried" then
      keep_for_dead_descendants(queue, job.cleanup_of)
    end
    advance_chain(queue, id, job.cleanup_of)
    count_if_settled(queue, job.cleanup_of)
  end
  if job.children and key ~= "" and not keeps_slot then -- rare
    forget_key_holder(queue, id, key)
  end
  -- An import removes an outdated job after it has released that job's cleanups.
  if (job.cleanup_of or how == "removed") and key ~= "" and not keeps_slot then -- rare
    keeps_slot = keep_slot_for_next_cleanup(queue, job.cleanup_of or id, key)
  end
  if must_count then
    mark_counted(queue.messages, id, job, how == "buried")
    if not is_deferred then
      count_member(queue, job, failed)
    end
  end
  return keeps_slot
end

-- What the end of a message means for jobs: its cleanups are released, its batch counts it, and its waiters are notified. `how` and
-- `key` as in end_message; `how` is buried for a message that stays as a dead letter. Returns whether the message is kept as
-- finished, and the ordering key whose slot the caller must free, or an empty text.
local function end_job(queue, id, how, key, result)
  local messages, now_ms = queue.messages, queue.now_ms
  local job = read_job(messages, id)
  -- A job with a state has finished before, and is not kept again.
  local keep_ms = not job.state and (job.keep_ms or queue.config.keep_finished_ms) or 0
  if job.group and read_packed(messages, coalesce_field .. job.group).id == id then
    redis.call("HDEL", messages, coalesce_field .. job.group)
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
  queue.notices = queue.notices or wake_channel_of(queue.due) .. jobs_channel
  redis.pcall("PUBLISH", queue.notices, "e" .. queue.ready .. "\0" .. id)
  if how == "dropped" and job.has_cleanups then
    how = "expired" -- it stays known, or an outbox would publish the job that was just undone
  elseif how == "buried" or how == "removed" or how == "dropped" then
    return false, key
  end
  redis.call("HDEL", messages, reserve_field .. id)
  mark_finished(messages, id, job, how, now_ms, result or "")
  if how == "cancelled" or how == "expired" then
    redis.call("HDEL", messages, reason_field .. id, place_field .. id, traceback_field .. id)
  end
  -- Whole seconds, so that a busy queue removes many in one step and is not due all the time.
  local until_ms = math.ceil((now_ms + keep_ms) / 1000) * 1000
  if queue.kept_until ~= until_ms then
    queue.kept_until = until_ms
    queue.kept_score = string.format("%.0f", finished_band + until_ms)
    wake_owner_by(queue, until_ms)
  end
  redis.call("ZADD", queue.expiring, queue.kept_score, id)
  return true, key
end
