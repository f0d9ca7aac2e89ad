-- When the partition owner next compares the children of a step with their parent (simpul_server/duties/children.py).
--
-- The two may be in different partitions, so a script on either side only schedules a check. A check is a member of `expiring`:
-- <nul>, the stem of the children's ids, and their topic. Its score is check_band + its time. The check of a wind-down is
-- the name of its field (see queue/lib/jobs/wind_down). The check of a child that has ended but not settled is the name of its
-- uncounted_field (see queue.check_cleanup_wait).
local Limits = require("limits")
local JournalEntry = require("queue.lib.steps.journal_entry")
local Due = require("queue.lib.storage.due")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")

local ChildChecks = {}

ChildChecks.stem_bytes = 26
local children_prefix = "\0"
local checks_at_once_max, check_claim_ms = 20, 2000
-- The longest pause between the checks of a wind-down (see queue.advance_wind_down).
local soon_ms = 10000

function ChildChecks.check_of(stem, topic)
  return children_prefix .. stem .. topic
end

-- The check of the children of a step, given its entry in the journal.
function ChildChecks.check_of_step(entry)
  return children_prefix .. JournalEntry.head_of(entry)
end

function ChildChecks.stem_and_topic(check)
  return string.sub(check, 2, 1 + ChildChecks.stem_bytes), string.sub(check, 2 + ChildChecks.stem_bytes)
end

function ChildChecks.schedule(queue, check, at)
  redis.call("ZADD", queue.expiring, Scores.check_band + at, check)
  Due.wake_owner_by(queue, at)
end

-- When children that were started at `since_ms` are checked next, if nothing happens before.
function ChildChecks.periodic_check_at(now_ms, since_ms)
  local quarter_of_age_ms = math.floor((now_ms - since_ms) / 4)
  return now_ms + math.min(math.max(quarter_of_age_ms, Limits.children_check_ms_min), Limits.children_check_ms_max)
end

-- Has the uncollected children of a job checked now. `job`: its job record.
function ChildChecks.check_children_of(queue, job)
  for check in pairs(job.children or {}) do
    ChildChecks.schedule(queue, check, queue.now_ms)
    ReadBudget.count_work(queue, ReadBudget.check_cost)
  end
end

function ChildChecks.batch_field_of(check)
  return Record.batch_field .. (ChildChecks.stem_and_topic(check))
end

-- Postpones the checks that are due, so that a failed one is repeated. Returns a list with the check, its new time, and the packed
-- field that it is about. For children that is their batch, which is empty if they are not in this queue.
function ChildChecks.claim(queue)
  local claimed, at = {}, queue.now_ms + check_claim_ms
  local due_until = Scores.check_band + queue.now_ms
  local due = redis.call("ZRANGEBYSCORE", queue.expiring, Scores.check_band, due_until, "LIMIT", 0, checks_at_once_max)
  for number, check in ipairs(due) do
    if not ReadBudget.has_room(queue) then
      break
    end
    local field = string.sub(check, 1, 1) == children_prefix and ChildChecks.batch_field_of(check) or check
    ChildChecks.schedule(queue, check, at)
    claimed[number] = { check, at, ReadBudget.count_read(queue, redis.call("HGET", queue.messages, field)) }
  end
  return claimed
end

-- When the next check of a queue is: "due", "soon", or "none" if it is later. A claimed check counts as soon.
function ChildChecks.urgency(expiring, now_ms)
  local now_score = Scores.check_band + now_ms
  local first = redis.call("ZRANGEBYSCORE", expiring, Scores.check_band, now_score + soon_ms, "WITHSCORES", "LIMIT", 0, 1)[2]
  if not first then
    return "none"
  end
  return tonumber(first) <= now_score and "due" or "soon"
end

-- False if the check was asked for again since its claim, so that it must stay due.
function ChildChecks.is_still_claimed(queue, check, until_ms)
  return tonumber(redis.call("ZSCORE", queue.expiring, check)) == Scores.check_band + until_ms
end

return ChildChecks
