-- Counts the ends of the members of a batch. The children of a step are a batch, too (see queue/lib/steps/children).
--- @use limits, queue/lib/jobs/chain, queue/lib/steps/child_checks, queue/lib/storage/due, queue/lib/storage/headers
--- @use queue/lib/storage/message, queue/lib/storage/read_budget, queue/lib/storage/record

-- Writes a batch. If it is closed and its last member has ended, the message that follows it stops waiting. That happens once,
-- because a closed batch gets no more members and each member is counted once.
local function save_batch(queue, name, batch)
  local messages = queue.messages
  local field = batch_field .. name
  local id = batch.then_id -- the follow-up message
  redis.call("HSET", messages, field, cmsgpack.pack(batch))
  if not id or batch.pending > 0 then
    return
  end
  redis.call("ZADD", queue.expiring, queue.now_ms + batch_known_ms, field)
  wake_owner_by(queue, queue.now_ms + batch_known_ms)
  -- The follow-up waits with the field of the batch as its ordering key. It may have been removed, and its id used again.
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

-- Takes one member from the pending ones. `member` has the name of its `batch` and that batch's `stem`. `failed`: 1 or 0.
local function count_member(queue, member, failed)
  local batch = read_packed(queue.messages, batch_field .. member.batch)
  if not batch.pending or batch.stem ~= member.stem then
    return
  end
  batch.pending = batch.pending - 1
  batch.failed = batch.failed + failed
  if batch.check and batch.pending == 0 then
    batch.has_ended = true
    schedule_check(queue, batch.check, queue.now_ms)
  end
  save_batch(queue, member.batch, batch)
end

-- Defers the count of a child that has ended until count_if_settled. Returns false if the count was already deferred.
-- `check_in_ms`: when a node first checks whether the parent is to wait (simpul_server/duties/child_waits.py).
local function defer_count(queue, id, member, failed, check_in_ms)
  local earlier = read_packed(queue.messages, uncounted_field .. id)
  local deferred = { batch = member.batch, stem = member.stem, failed = failed, since_ms = earlier.since_ms or queue.now_ms }
  redis.call("HSET", queue.messages, uncounted_field .. id, cmsgpack.pack(deferred))
  if not earlier.batch then
    schedule_check(queue, uncounted_field .. id, queue.now_ms + check_in_ms)
  end
  return earlier.stem ~= member.stem
end

local function count_deferred(queue, id)
  local deferred = read_packed(queue.messages, uncounted_field .. id)
  if deferred.batch then
    redis.call("HDEL", queue.messages, uncounted_field .. id)
    redis.call("ZREM", queue.expiring, uncounted_field .. id)
    count_member(queue, deferred, deferred.failed)
  end
end

-- Call this when the chain of a job has advanced.
local function count_if_settled(queue, id)
  if not is_unsettled(queue.messages, id) then
    count_deferred(queue, id)
  end
end
