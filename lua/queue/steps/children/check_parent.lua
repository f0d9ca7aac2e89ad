--- queue.check_parent: check whether a parent job still waits for the children of a step, and wake it if they have ended.
-- Promises: a wake-up is not lost if the parent is running: unless it checks these children again, its next suspension ends at
--   once.
-- KEYS: fence queue
-- ARGV:
--   id: id of the parent job
--   name: name of the step
--   check: name of the check, which identifies the children (see queue/lib/steps/child_checks)
--   wakes?: 1 = wake the job
-- Replies:
--   OK state:text: waiting if the parent still needs the children, even as a dead letter or during its wind-down.
--     collected if it has stored their outcomes. gone if it has ended or was restarted
-- Complexity: O(b + log m) with b bytes in the journal, about 1 MiB at most, and m delayed messages
-- Retry: always safe

-- A parent job and its children may be in different partitions, so no script can see both. A node calls this script in the
-- parent's queue, and uses the reply to decide whether to keep, release or cancel the children.
--
-- A wind-down cancels and awaits the children of a job that has ended, before that job's cleanups run
-- (see queue/lib/jobs/wind_down).
local Memory = require("lib.memory")
local Job = require("queue.lib.jobs.job")
local WindDown = require("queue.lib.jobs.wind_down")
local ChildChecks = require("queue.lib.steps.child_checks")
local JournalEntry = require("queue.lib.steps.journal_entry")
local JournalPages = require("queue.lib.steps.journal_pages")
local Due = require("queue.lib.storage.due")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local id, now_ms = ARGV.id, queue.now_ms
local wind_down = WindDown.read(queue, id)
if wind_down and WindDown.open_checks(wind_down)[ARGV.check] then
  if ARGV.wakes == "1" then
    Memory.ignore_maxmemory(queue.messages)
    ChildChecks.schedule(queue, Record.wind_down_field .. id, now_ms)
  end
  return { OK, "waiting" }
end
local journal = JournalPages.open(queue, id)
local entry = JournalPages.find_step(journal, ARGV.name)
if not entry or ChildChecks.check_of_step(entry) ~= ARGV.check then
  return { OK, "gone" }
elseif JournalEntry.state_of(entry) ~= "children" then
  return { OK, "collected" }
elseif Job.is_finished(queue.messages, id) then
  return { OK, "gone" }
end
if ARGV.wakes == "1" then
  Memory.ignore_maxmemory(queue.messages)
  -- Record the wake-up in the step's journal entry, where queue.suspend finds it if the parent is running now.
  JournalPages.replace_step(journal, entry, JournalEntry.with_until(entry, now_ms))
  JournalPages.save(journal)
  -- A delayed job that has a reason field is held back by a rate limit. It is left alone, and becomes ready when the rate
  -- allows.
  local is_held_back = redis.call("HEXISTS", queue.messages, Record.reason_field .. id) == 1
  if not is_held_back and redis.call("ZADD", queue.delayed, "XX", "CH", now_ms, id) == 1 then
    Due.process_by(queue, now_ms)
  end
end
return { OK, "waiting" }
