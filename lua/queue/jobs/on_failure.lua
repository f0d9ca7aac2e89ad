--- queue.on_failure: store a cleanup of a delivered job.
-- Promises: a stale receipt stores nothing. The first cleanup of a name stays. See queue/lib/jobs/cleanup for its release.
-- KEYS: fence queue
-- ARGV:
--   id: of the job
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   name: of the cleanup
--   cleanup_id: the id that its message will have
--   key?: its ordering key if the job has none, empty = none
--   message: its priority, keep_ms, headers and payload, as in queue/lib/jobs/cleanup_entry
-- Replies:
--   OK entry:bytes: the cleanup of this name as it is stored, which may be an earlier one
-- Complexity: O(b) with b bytes in the journal, about 1 MiB at most
-- Retry: always safe
--- @use lib/memory, limits, queue/lib/delivery/receipt, queue/lib/jobs/cleanup_entry, queue/lib/steps/journal_entry
--- @use queue/lib/steps/journal_pages, queue/lib/storage/job_record, queue/lib/storage/queue, queue/lib/storage/record
local queue, refusal = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local id = ARGV.id
local code, delivered = look_up_receipt(queue, id, ARGV.delivery, ARGV.generation, generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
local journal = open_journal(queue, id)
local entry = find_entry(text_of(journal), cleanup_section, ARGV.name)
if entry then
  return { OK, entry }
elseif #entries_in(text_of(journal), cleanup_section) >= cleanups_max then
  return { JOURNAL_FULL, "cleanups", cleanups_max }
end
local _, _, key = attributes_of_delivery(delivered or "")
entry = held_entry(ARGV.name, queue.now_ms, ARGV.cleanup_id, key ~= "" and key or ARGV.key, ARGV.message)
refusal = append_text(journal, entry)
if refusal then
  return refusal
end
ignore_maxmemory(queue.messages)
save_journal(journal)
mark_has_cleanups(queue.messages, id, read_job(queue.messages, id))
return { OK, entry }
