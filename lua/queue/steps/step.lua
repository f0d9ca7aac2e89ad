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
-- Complexity: O(b) with b bytes in the journal, about 1 MiB at most
-- Retry: always safe
--- @use queue/lib/journal, queue/lib/queue, queue/lib/receipt, queue/lib/record
local queue, refusal = open_queue(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local code = look_up_receipt(queue, ARGV.id, ARGV.delivery, ARGV.generation, generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
local field = journal_field .. ARGV.id
local journal = redis.call("HGET", queue.messages, field) or ""
local entry = find_entry(journal, step_section, ARGV.name)
if entry then
  return { OK, entry }
end
entry = journal_entry(step_section, ARGV.name, "done", queue.now_ms, 0, ARGV.result)
refusal = refuse_entry(journal, step_section, entry)
if refusal then
  return refusal
end
mark_jobs(queue)
redis.call("HSET", queue.messages, field, journal .. entry)
return { OK, entry }
