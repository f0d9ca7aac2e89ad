--- queue.check_cleanup_wait: find whether the awaited cleanup of a child is itself waiting, and schedule the next such check.
-- Promises: finds no cleanup that began less than a minute ago, nor one that only waits for a worker or for its next attempt.
-- KEYS: fence queue
-- ARGV:
--   id: of the child
-- Replies:
--   OK cleanup?:text from_ms? to_ms?: the id of that cleanup, if there is one, and the period in which the job that it
--     waits for can have been published
-- Complexity: O(b + log m) with b bytes in the journal, about 1 MiB at most, and m messages of the topic
-- Retry: always safe
--- @use lib/memory, limits, queue/lib/jobs/chain, queue/lib/steps/child_checks, queue/lib/steps/journal
--- @use queue/lib/steps/journal_entry, queue/lib/storage/queue, queue/lib/storage/read_budget, queue/lib/storage/record
local queue, refusal = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local check, minute_ago_ms = uncounted_field .. ARGV.id, queue.now_ms - children_check_ms_min

-- The end of the period for a suspended cleanup: the start of its latest sleep. During a wait for a signal the period stays open,
-- because a third job may publish the signal's sender at any time.
local function suspended_period_end_ms(id)
  local journal, latest_ms = read_journal(queue.messages, id) or "", nil
  for _, entry in ipairs(entries_in(journal, step_section)) do
    local state = state_of(entry)
    if state == "waiting" then
      return queue.now_ms
    elseif state == "sleeping" then
      local _, at_ms = next_in_state(entry, state, 1)
      latest_ms = math.max(latest_ms or 0, tonumber(at_ms))
    end
  end
  return latest_ms
end

-- The end of the period, if the cleanup is suspended or has been running for a minute.
local function period_end_ms(id, delivered)
  if redis.call("ZSCORE", queue.inflight, id) then
    return tonumber(delivered_ms(delivered) or queue.now_ms) <= minute_ago_ms and queue.now_ms
  end
  return redis.call("ZSCORE", queue.delayed, id) and suspended_period_end_ms(id)
end

ignore_maxmemory(queue.messages)
if redis.call("HEXISTS", queue.messages, check) == 0 then
  redis.call("ZREM", queue.expiring, check)
  return { OK }
end
schedule_check(queue, check, queue.now_ms + children_check_ms_min)
local is_awaited, cleanup = is_unsettled(queue.messages, ARGV.id)
if not is_awaited or not cleanup then
  return { OK }
end
-- After an import, the time of the first delivery is missing, or only exact to the second.
local delivered = redis.call("HGET", queue.messages, delivery_field .. cleanup) or ""
local from_ms = math.max(math.floor(first_taken_us(delivered) / 1000), published_ms(read_record(queue, cleanup)) or 0)
local to_ms = from_ms <= minute_ago_ms and period_end_ms(cleanup, delivered)
return to_ms and { OK, cleanup, from_ms, to_ms } or { OK }
