--- queue.step: store the result of a step of a delivered job.
-- Promises: a stale receipt stores nothing. The first result of a name stays for as long as the job exists.
-- KEYS: fence queue
-- ARGV:
--   id: of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
--   name: of the step
--   result: JSON
-- Replies:
--   OK entry:bytes: the step as it is stored (see queue/lib/journal), which may be an earlier one of this name
-- Complexity: O(b) with b bytes in the result. A repeat reads the journal, about 1 MiB at most
-- Retry: always safe
--- @use lib/memory, queue/lib/journal, queue/lib/journal_pages, queue/lib/queue, queue/lib/receipt
local queue, refusal = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local code = look_up_receipt(queue, ARGV.id, ARGV.delivery, ARGV.generation, generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
local journal = open_journal(queue, ARGV.id)
local entry = find_step(journal, ARGV.name)
if entry then
  return { OK, entry }
end
entry = journal_entry(step_section, ARGV.name, "done", queue.now_ms, 0, ARGV.result)
refusal = add_entry(journal, step_section, entry)
if refusal then
  return refusal
end
ignore_maxmemory(queue.messages)
save_journal(journal)
return { OK, entry }
