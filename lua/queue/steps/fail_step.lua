--- queue.fail_step: store a failed attempt of a step of a delivered job.
-- Promises: a stale receipt stores nothing. All attempts of a step share one journal entry, and each attempt counts once. A
--   result or a final failure is never replaced. Each attempt's error is also added to the job's latest errors.
-- KEYS: fence queue
-- ARGV:
--   id: id of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   name: name of the step
--   value: value of the journal entry, which begins with the number of the attempt
--   retry_in_ms?: time until the next attempt, empty = the failure is final
--   nested?: 1 = the step runs inside another step
--   run_ms?: how long the attempt ran, which is stored with a final failure; 0 or empty = unknown
-- Replies:
--   OK entry:bytes: the step's stored entry, which may come from an earlier call
--   RECEIPT_EXPIRED (from queue/lib/delivery/receipt): refused: the visibility timeout has passed, or the delivery was nacked
--   JOURNAL_FULL (from queue/lib/steps/journal_pages): refused: the job's journal would exceed one of its limits
-- Complexity: O(b) with b bytes in the journal, about 1 MiB at most
-- Retry: always safe

-- Called when a step that has its own retry policy fails. Storing the failure lets a later run of the job continue with the
-- next attempt, or raise the same final error. A job's journal is the stored record of its steps, signals and errors
-- (see queue/lib/steps/journal_entry).
local Memory = require("lib.memory")
local Receipt = require("queue.lib.delivery.receipt")
local Journal = require("queue.lib.steps.journal")
local JournalEntry = require("queue.lib.steps.journal_entry")
local JournalFailures = require("queue.lib.steps.journal_failures")
local JournalPages = require("queue.lib.steps.journal_pages")
local Queue = require("queue.lib.storage.queue")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local code = Receipt.look_up(queue, ARGV.id, ARGV.delivery, ARGV.generation, Receipt.generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
local journal, is_final = JournalPages.open(queue, ARGV.id), ARGV.retry_in_ms == ""
-- The entry's until_ms is the time of the next attempt. A final failure has none, so the field holds its run time.
local until_ms = is_final and (tonumber(ARGV.run_ms) or 0) or queue.now_ms + ARGV.retry_in_ms
local state = is_final and "gave_up" or "retrying"
local entry = JournalEntry.build_step(ARGV.name, state, queue.now_ms, until_ms, ARGV.value, ARGV.nested == "1")
local stored = JournalPages.find_step(journal, ARGV.name)
local is_new_attempt = true
if stored then
  if JournalEntry.state_of(stored) ~= "retrying" then
    return { OK, stored }
  end
  -- Ignore a repeated or late report. An entry's head is its attempt number, which must be higher than the stored one. A final
  -- failure may also have the same number.
  local attempts_since = JournalEntry.head_of(entry) - JournalEntry.head_of(stored)
  if attempts_since < (is_final and 0 or 1) then
    return { OK, stored }
  end
  is_new_attempt = attempts_since > 0
end
if is_final then
  entry = JournalFailures.failure_entry(JournalPages.text_of(journal), entry)
end
refusal = JournalPages.put_step(journal, stored, entry, is_final)
if refusal then
  return refusal
end
Memory.ignore_maxmemory(queue.messages)
JournalPages.save(journal)
local error_text = is_new_attempt and JournalEntry.error_of_failure(entry)
if error_text then
  Journal.add_error(queue, ARGV.id, JournalEntry.head_of(entry), error_text, ARGV.name)
end
return { OK, entry }
