--- queue.check_cleanup_wait: check whether a child's awaited cleanup may be waiting for another job, and schedule the next
--   check.
-- Promises: a cleanup is not reported if it began less than a minute ago, only waits for a worker, or backs off after a
--   failure.
-- KEYS: fence queue
-- ARGV:
--   id: id of the child job
-- Replies:
--   OK cleanup?:text from_ms? to_ms?: the id of that cleanup, if there is one, and the period in which the job that it waits
--     for can have been published
-- Complexity: O(b + log m) with b bytes in the journal, about 1 MiB at most, and m messages of the topic
-- Retry: always safe

-- Used to detect a deadlock. A cleanup is a message that a job stores with queue.on_failure, and that is released into the
-- queue if the job fails. A parent job waits for its child's cleanups, and keeps its ordering key meanwhile. If a cleanup waits
-- for a job that needs this ordering key, none of them can go on.
--
-- Redis does not always know what a cleanup waits for, so this script infers a wait from the cleanup's state and its journal,
-- the stored record of its steps. The node passes the period in the reply to queue.find_blocked_job.
local Memory = require("lib.memory")
local Limits = require("limits")
local Chain = require("queue.lib.jobs.chain")
local ChildChecks = require("queue.lib.steps.child_checks")
local Journal = require("queue.lib.steps.journal")
local JournalEntry = require("queue.lib.steps.journal_entry")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local check, minute_ago_ms = Record.uncounted_field .. ARGV.id, queue.now_ms - Limits.deadlock_suspected_ms

-- Returns the time at which the latest unfinished sleep began, or nil if there is none.
local function sleep_start_ms(journal)
  local latest_ms = nil
  local position, at_ms = JournalEntry.next_in_state(journal, "sleeping", 1)
  while position do
    latest_ms = math.max(latest_ms or 0, tonumber(at_ms))
    position, at_ms = JournalEntry.next_in_state(journal, "sleeping", position)
  end
  return latest_ms
end

-- Returns whether a delayed job's latest run used up an attempt of the job or of a step. Such a job is not deadlocked, because
-- its attempts will run out.
local function has_failed(journal, delivered)
  local failure = JournalEntry.find(journal, JournalEntry.error_section, Record.attempt_of(delivered))
  if JournalEntry.has_state(journal, "retrying") then
    return true
  elseif failure then
    local _, at_ms = JournalEntry.next_in_state(failure, "failed", 1)
    return tonumber(at_ms) >= tonumber(Record.delivered_ms(delivered) or 0)
  end
  return Record.attempt_of(delivered) > 0
end

-- Returns the reply's to_ms, or false if the cleanup does not appear to wait for a job. The period normally lasts until now,
-- because a third job may publish the awaited job at any time. For a sleeping cleanup, which will wake by itself, the period
-- ends when the sleep began.
local function period_end_ms(id, delivered)
  local journal = Journal.read(queue.messages, id) or ""
  if JournalEntry.has_state(journal, "children") then -- also while it is awake for a periodic check
    return queue.now_ms
  elseif redis.call("ZSCORE", queue.inflight, id) then
    return tonumber(Record.delivered_ms(delivered) or queue.now_ms) <= minute_ago_ms and queue.now_ms
  elseif (delivered == "" and journal == "") or not redis.call("ZSCORE", queue.delayed, id) then
    return false -- it has never run, or waits for a worker
  elseif JournalEntry.has_calls_header(journal) then
    -- The cleanup waits for several calls at once. A wait that is open beside a sleep or a back-off may have lost a race and no
    -- longer matter, so it counts only after those have ended.
    local open_calls = table.concat(JournalEntry.entries_in(journal, JournalEntry.open_section))
    return not has_failed(journal, delivered) and (sleep_start_ms(open_calls) or queue.now_ms)
  elseif JournalEntry.has_state(journal, "waiting") then
    return queue.now_ms
  end
  return sleep_start_ms(journal) or (not has_failed(journal, delivered) and queue.now_ms)
end

Memory.ignore_maxmemory(queue.messages)
-- The field exists only while the parent waits for this child's cleanups or descendants. Without it, the checks end.
if redis.call("HEXISTS", queue.messages, check) == 0 then
  redis.call("ZREM", queue.expiring, check)
  return { OK }
end
ChildChecks.schedule(queue, check, queue.now_ms + Limits.saga_wait_check_ms)
local is_awaited, cleanup = Chain.is_unsettled(queue.messages, ARGV.id)
if not is_awaited or not cleanup then
  return { OK }
end
-- The period begins at the cleanup's first delivery. After an import, that time is missing or rounded to the second, so the
-- publish time serves as a lower bound.
local delivered = redis.call("HGET", queue.messages, Record.delivery_field .. cleanup) or ""
local first_taken_ms = math.floor(Record.sort_time_us(delivered) / 1000)
local from_ms = math.max(first_taken_ms, Record.published_ms(ReadBudget.read_record(queue, cleanup)) or 0)
local to_ms = from_ms <= minute_ago_ms and period_end_ms(cleanup, delivered)
return to_ms and { OK, cleanup, from_ms, to_ms } or { OK }
