-- When the partition owner next compares the children of a step with their parent (simpul_server/duties/children.py).
--
-- The two may be in different partitions, so a script on either side only schedules a check. A check is a member of `expiring`:
-- <nul>, the stem of the children's ids, and their topic. Its score is check_band + its time. The check of a wind-down is
-- the name of its field (see queue/lib/jobs/wind_down). The check of a child that has ended but not settled is the name of its
-- uncounted_field (see queue.check_cleanup_wait).
--- @use limits, queue/lib/steps/journal_entry, queue/lib/storage/due, queue/lib/storage/read_budget, queue/lib/storage/record
--- @use queue/lib/storage/scores

local stem_bytes = 26
local checks_at_once_max, check_claim_ms = 20, 2000

local function check_of(stem, topic)
  return "\0" .. stem .. topic
end

-- The check of the children of a step, given its entry in the journal.
local function check_of_step(entry)
  return "\0" .. head_of(entry)
end

local function stem_and_topic(check)
  return string.sub(check, 2, 1 + stem_bytes), string.sub(check, 2 + stem_bytes)
end

local function schedule_check(queue, check, at)
  redis.call("ZADD", queue.expiring, check_band + at, check)
  wake_owner_by(queue, at)
end

-- When children that were started at `since_ms` are checked next, if nothing happens before.
local function periodic_check_at(now_ms, since_ms)
  return now_ms + math.min(math.max(math.floor((now_ms - since_ms) / 4), children_check_ms_min), children_check_ms_max)
end

-- Has the uncollected children of a job checked now. `job`: its job record.
local function check_children_of(queue, job)
  for check in pairs(job.children or {}) do
    schedule_check(queue, check, queue.now_ms)
    count_work(queue, check_cost)
  end
end

local function batch_field_of(check)
  return batch_field .. (stem_and_topic(check))
end

-- Postpones the checks that are due, so that a failed one is repeated. Returns a list with the check, its new time, and the packed
-- field that it is about. For children that is their batch, which is empty if they are not in this queue.
local function claim_checks(queue)
  local claimed, at = {}, queue.now_ms + check_claim_ms
  local due = redis.call("ZRANGEBYSCORE", queue.expiring, check_band, check_band + queue.now_ms, "LIMIT", 0, checks_at_once_max)
  for number, check in ipairs(due) do
    if not has_read_budget(queue) then
      break
    end
    local field = string.sub(check, 1, 1) == "\0" and batch_field_of(check) or check
    schedule_check(queue, check, at)
    claimed[number] = { check, at, count_read(queue, redis.call("HGET", queue.messages, field)) }
  end
  return claimed
end

-- False if the check was asked for again since its claim, so that it must stay due.
local function is_still_claimed(queue, check, until_ms)
  return tonumber(redis.call("ZSCORE", queue.expiring, check)) == check_band + until_ms
end
