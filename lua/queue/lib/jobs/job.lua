-- Jobs: messages that are kept after their end, report progress, are being cancelled, or belong to a batch. The first one sets
-- `has_jobs` in the settings of its queue. Other queues do none of this work.
--
-- A finished message keeps its fields (see queue/lib/storage/record), so nothing is copied and its id stays taken.
--
-- Nodes are notified of jobs on one channel: `e` or `c`, the queue's key `ready`, <nul>, and the id of a message that has ended or
-- the consumer whose message is being cancelled (simpul_server/queue/jobs/job_notices.py).
--- @use limits, queue/lib/jobs/chain, queue/lib/jobs/cleanup, queue/lib/steps/child_checks, queue/lib/storage/due
--- @use queue/lib/storage/headers, queue/lib/storage/message, queue/lib/storage/read_budget, queue/lib/storage/record
--- @use queue/lib/storage/scores

local jobs_channel = ":jobs"

local function is_finished(messages, id)
  return redis.call("HEXISTS", messages, result_field .. id) == 1
end

local function is_cancelled(queue, id)
  return queue.config.has_jobs and read_packed(queue.messages, job_field .. id).is_cancelled
end

local function notify_cancel(queue, consumer)
  redis.pcall("PUBLISH", wake_channel_of(queue.due) .. jobs_channel, "c" .. queue.ready .. "\0" .. consumer)
end

-- The ids of the first finished messages that are kept no longer than `until_ms`.
local function first_finished(queue, until_ms, count)
  return redis.call("ZRANGEBYSCORE", queue.expiring, finished_band, finished_band + until_ms, "LIMIT", 0, count)
end

-- Writes a batch. If it is closed and its last member has ended, the message that follows it stops waiting. That happens once,
-- because a closed batch gets no more members and each member is counted once.
local function save_batch(queue, name, batch)
  local messages, field, id = queue.messages, batch_field .. name, batch.then_id
  redis.call("HSET", messages, field, cmsgpack.pack(batch))
  if not id or batch.pending > 0 then
    return
  end
  redis.call("ZADD", queue.expiring, queue.now_ms + batch_known_ms, field)
  wake_owner_by(queue, queue.now_ms + batch_known_ms)
  -- It waits with the field of the batch as its ordering key. It may have been removed, and its id used again.
  local place = ordering_member(field, 0, id)
  if redis.call("ZREM", queue.ordering_queue, place) == 1 then
    local record = with_batch_counts(read_record(queue, id), batch.total, batch.failed)
    local priority, _, key = attributes_of(record)
    redis.call("HSET", messages, id, record)
    redis.call("HDEL", messages, place_field .. id)
    if acquire_key_slot(queue, id, key) then
      make_ready_from_now(queue, id, priority)
    end
  end
end

-- Starts what waits for the end of a job. It is one function, so that a script has one copy of what its parts share.
local function start_followers(queue, id, how, job)
  local messages = queue.messages
  if job.has_cleanups and how ~= "done" and how ~= "removed" then -- rare
    release_cleanups(queue, id, how == "buried" and "dead" or how)
  end
  if job.cleanup_of then
    advance_chain(queue, id, job.cleanup_of)
  end
  -- A job that was removed or moved may be about to return, so its children are left to their periodic check.
  if how ~= "removed" and how ~= "dead" then
    check_children_of(queue, job)
  end
  if job.batch and not job.is_counted then
    job.is_counted = true
    local batch = read_packed(messages, batch_field .. job.batch)
    if batch.pending and batch.stem == job.stem then
      batch.pending, batch.failed = batch.pending - 1, batch.failed + (how == "done" and 0 or 1)
      if batch.check and batch.pending == 0 then
        batch.has_ended = true
        schedule_check(queue, batch.check, queue.now_ms)
      end
      save_batch(queue, job.batch, batch)
    end
    if how == "buried" then
      redis.call("HSET", messages, job_field .. id, cmsgpack.pack(job))
    end
  end
end

-- What the end of a message means for jobs: its cleanups are released, its batch counts it, and its waiters are notified. `how` as
-- in end_message, or buried for a message that stays as a dead letter. Returns whether the message is kept as finished.
local function end_job(queue, id, how, result)
  local messages, now_ms = queue.messages, queue.now_ms
  local job = read_packed(messages, job_field .. id)
  local keep_ms = not job.state and (job.keep_ms or queue.config.keep_finished_ms) or 0
  if job.group and read_packed(messages, coalesce_field .. job.group).id == id then
    redis.call("HDEL", messages, coalesce_field .. job.group)
  end
  if job.has_cleanups and how ~= "done" or job.cleanup_of or job.children or job.batch and not job.is_counted then -- rare
    start_followers(queue, id, how, job)
  end
  if keep_ms == 0 then
    return false
  end
  queue.notices = queue.notices or wake_channel_of(queue.due) .. jobs_channel
  redis.pcall("PUBLISH", queue.notices, "e" .. queue.ready .. "\0" .. id)
  if how == "dropped" and job.has_cleanups then
    how = "expired" -- it stays known, or an outbox would publish the job that was just undone
  elseif how == "buried" or how == "removed" or how == "dropped" then
    return false
  end
  job.state, job.finished_ms, job.is_cancelled = how, now_ms, nil
  redis.call("HDEL", messages, reserve_field .. id)
  redis.call("HSET", messages, job_field .. id, cmsgpack.pack(job), result_field .. id, result or "")
  if how == "cancelled" or how == "expired" then
    redis.call("HDEL", messages, reason_field .. id, place_field .. id, traceback_field .. id)
  end
  -- Whole seconds, so that a busy queue removes many in one step and is not due all the time.
  local until_ms = math.ceil((now_ms + keep_ms) / 1000) * 1000
  if queue.kept_until ~= until_ms then
    queue.kept_until, queue.kept_score = until_ms, string.format("%.0f", finished_band + until_ms)
    wake_owner_by(queue, until_ms)
  end
  redis.call("ZADD", queue.expiring, queue.kept_score, id)
  return true
end
