--- queue.fail_step: store a failed attempt of a step of a delivered job.
-- Promises: a stale receipt stores nothing. All attempts of a step share one entry, and each counts once. A result or a final
--   failure stays.
-- KEYS: fence queue
-- ARGV:
--   id: of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   name: of the step
--   value: of its entry, with the number of the attempt (see queue/lib/steps/journal_entry)
--   retry_in_ms?: time until the next attempt, empty = the failure is final
--   nested?: 1 = the step runs inside another step
--   run_ms?: how long the attempt ran, which is stored with a final failure; 0 or empty = unknown
-- Replies:
--   OK entry:bytes: the step as it is stored, which may be an earlier one
-- Complexity: O(b) with b bytes in the journal, about 1 MiB at most
-- Retry: always safe
local Memory = require("lib.memory")
local Receipt = require("queue.lib.delivery.receipt")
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
local until_ms = is_final and (tonumber(ARGV.run_ms) or 0) or queue.now_ms + ARGV.retry_in_ms
local state = is_final and "gave_up" or "retrying"
local entry = JournalEntry.build_step(ARGV.name, state, queue.now_ms, until_ms, ARGV.value, ARGV.nested == "1")
local stored = JournalPages.find_step(journal, ARGV.name)
if stored then
  if JournalEntry.state_of(stored) ~= "retrying" then
    return { OK, stored }
  end
  -- A failure must be of a later attempt than the stored one. A final failure may also be of the same attempt.
  local attempts_since = JournalEntry.head_of(entry) - JournalEntry.head_of(stored)
  if attempts_since < (is_final and 0 or 1) then
    return { OK, stored }
  end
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
return { OK, entry }
