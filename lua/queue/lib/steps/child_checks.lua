-- Schedules the checks that connect a parent job with its children.
--
-- The parent and its children may be in different partitions, so no script can update both. A script on either side schedules a
-- check instead. The partition owner then compares the two sides, and for example wakes the parent or cancels the children
-- (simpul_server/duties/children.py).
--
-- A check is a member of the sorted set `expiring`, whose score is Scores.check_band plus its due time. There are three kinds:
--   <nul> .. stem .. topic  checks the children of one step. The stem is the common prefix of their ids
--   wind_down_field .. id   advances a job's wind-down (see queue/lib/jobs/wind_down)
--   uncounted_field .. id   checks an ended child whose own children or cleanups still run (see Batches.defer_count)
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
-- A check counts as "soon" within this time, which is the longest pause between a wind-down's checks (see
-- queue.advance_wind_down).
local soon_ms = 10000

function ChildChecks.check_of(stem, topic)
  return children_prefix .. stem .. topic
end

-- Returns the check for a step's children, given the step's journal entry.
function ChildChecks.check_of_step(entry)
  return children_prefix .. JournalEntry.head_of(entry)
end

function ChildChecks.stem_and_topic(check)
  return string.sub(check, 2, 1 + ChildChecks.stem_bytes), string.sub(check, 2 + ChildChecks.stem_bytes)
end

function ChildChecks.schedule(queue, check, at)
  redis.call("ZADD", queue.expiring, Scores.check_band + at, check)
  Due.process_by(queue, at)
end

-- Returns the time of the next periodic check for children that started at `since_ms`. The interval grows with their age.
function ChildChecks.periodic_check_at(now_ms, since_ms)
  local quarter_of_age_ms = math.floor((now_ms - since_ms) / 4)
  return now_ms + math.min(math.max(quarter_of_age_ms, Limits.children_check_ms_min), Limits.children_check_ms_max)
end

-- Schedules an immediate check of all children that a job still awaits. `job` is its job record.
function ChildChecks.check_children_of(queue, job)
  for check in pairs(job.children or {}) do
    ChildChecks.schedule(queue, check, queue.now_ms)
    ReadBudget.count_work(queue, ReadBudget.check_cost)
  end
end

function ChildChecks.batch_field_of(check)
  return Record.batch_field .. (ChildChecks.stem_and_topic(check))
end

-- Claims due checks for the partition owner. A claim only postpones the check, so that it is repeated if the node fails to finish
-- it.
--
-- Returns a list with three values for each check: its member, its new due time, and the MessagePack value of the field that it
-- concerns. For a step's children that value is their batch, or an empty string if they are in another queue.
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

-- Classifies a queue's next check as "due" or "soon". Returns "none" if there is none within soon_ms. A claimed check counts as
-- soon.
function ChildChecks.urgency(expiring, now_ms)
  local now_score = Scores.check_band + now_ms
  local first = redis.call("ZRANGEBYSCORE", expiring, Scores.check_band, now_score + soon_ms, "WITHSCORES", "LIMIT", 0, 1)[2]
  if not first then
    return "none"
  end
  return tonumber(first) <= now_score and "due" or "soon"
end

-- Returns whether a check still has the due time that its claim set. If not, a script has requested the check again meanwhile,
-- and the caller must not postpone or remove it.
function ChildChecks.is_still_claimed(queue, check, until_ms)
  return tonumber(redis.call("ZSCORE", queue.expiring, check)) == Scores.check_band + until_ms
end

return ChildChecks
