-- How a message ends: it leaves the queue, or becomes a dead letter.
--- @use limits, queue/lib/jobs/job, queue/lib/steps/journal, queue/lib/storage/due, queue/lib/storage/job_record
--- @use queue/lib/storage/message, queue/lib/storage/queue, queue/lib/storage/read_budget, queue/lib/storage/record
--- @use queue/lib/storage/scores, queue/lib/storage/shared_payloads

-- Ends a message that is in no state any more. `how`: done, cancelled, expired, or dead for a dead letter that has moved to
-- another topic; with these it may be kept as finished. With removed it never is, and with dropped only if it has cleanups. All but
-- done and removed release its cleanups. `key`: its ordering key if it holds a slot of that key, else empty.
--
-- Acknowledgements also pass the `result`. They come many at once and know the record, so they save commands with two more
-- values. `expires_at`: the message's expiry. `is_deleted`: the caller has deleted its record, that of its delivery, and
-- its reserve.
local function end_message(queue, id, how, key, result, expires_at, is_deleted)
  local messages, has_jobs, is_kept = queue.messages, queue.config.has_jobs, false
  if has_jobs then
    is_kept, key = end_job(queue, id, how, key, result)
  end
  if not is_kept then
    if has_jobs or expires_at ~= 0 then
      redis.call("ZREM", queue.expiring, id)
    end
    if queue.shared and (is_deleted or redis.call("HEXISTS", messages, id) == 1) then
      release_payload(queue, id)
    end
    if not is_deleted then
      redis.call(
        "HDEL", messages, id, delivery_field .. id, reason_field .. id, place_field .. id, traceback_field .. id, reserve_field .. id
      )
    end
    if has_jobs then
      redis.call("HDEL", messages, job_field .. id, result_field .. id, progress_field .. id, journal_field .. id)
      local full = redis.call("HGET", messages, pages_field .. id)
      if full then -- rare
        delete_pages(queue, id, full)
      end
    end
  end
  if how == "expired" then
    redis.call("HINCRBY", queue.flow, "expired", 1)
  end
  if key ~= "" then
    release_key_slot(queue, key)
  end
end

-- Ends a message, whatever its state.
local function discard(queue, id, how)
  local record, place = unpack(redis.call("HMGET", queue.messages, id, place_field .. id))
  local priority, _, key = attributes_of(count_read(queue, record))
  if queue.config.has_jobs and is_finished(queue.messages, id) then
    key = ""
  elseif place then
    redis.call("ZREM", queue.ordering_queue, place)
    key = ""
  elseif redis.call("ZREM", queue.dead, id) == 1 then
    key = ""
  elseif redis.call("ZREM", queue.delayed, id) == 1 then
    local delivered, claim = unpack(redis.call("HMGET", queue.messages, delivery_field .. id, reason_field .. id))
    key = (delivered or claim) and key or ""
  elseif redis.call("ZREM", queue.inflight, id) == 0 and redis.call("ZREM", queue.urgent, id) == 0 and priority == 0 then
    add_tombstone(queue, id)
  end
  end_message(queue, id, how, key)
end

-- Cancels a message that is not finished. One in flight is only marked. `job`: its job record. Returns its new state.
local function cancel_message(queue, id, job)
  if tonumber(redis.call("ZSCORE", queue.inflight, id) or 0) <= queue.now_ms then
    discard(queue, id, "cancelled")
    -- The owner of the partition deletes an empty topic, and deletes a list that has only ids of removed messages.
    wake_owner_by(queue, queue.now_ms)
    return "cancelled"
  end
  local consumer = consumer_of(redis.call("HGET", queue.messages, delivery_field .. id) or "")
  mark_jobs(queue)
  mark_cancelling(queue.messages, id, job)
  redis.call("ZADD", queue.expiring, cancelling_score(consumer), id)
  notify_cancel(queue, consumer)
  return "cancelling"
end

-- Makes a message that is in no other state any more a dead letter.
local function bury(queue, id, reason, key)
  local config, now_ms = queue.config, queue.now_ms
  redis.call("ZREM", queue.expiring, id)
  redis.call("HDEL", queue.messages, reserve_field .. id)
  redis.call("ZADD", queue.dead, now_ms, id)
  redis.call("HSET", queue.messages, reason_field .. id, reason)
  if config.has_jobs then
    key = select(2, end_job(queue, id, "buried", key))
  end
  release_key_slot(queue, key)
  wake_owner_by(queue, config.dead_letter_topic and now_ms or now_ms + (config.dead_retention_ms or dead_retention_ms_default))
end
