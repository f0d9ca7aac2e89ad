-- What a redrive does with the journal of a job.
--- @use queue/lib/jobs/cleanup_entry, queue/lib/steps/child_checks, queue/lib/steps/journal, queue/lib/steps/journal_failures
--- @use queue/lib/storage/record

-- Returns the text with which a job resumes; or nil, and why it cannot: its stored steps may have been undone.
local function journal_to_resume(text)
  if has_cleanup(text, "released") then
    return nil, "cleanup_released"
  end
  return without_failures(text), "continued_after_failure"
end

-- Lets a job start from the beginning: it has no journal, and its unfinished children are cancelled.
local function forget_run(queue, id)
  delete_journal(queue, id)
  local job = read_packed(queue.messages, job_field .. id)
  if job.children then
    check_children_of(queue, job)
    job.children = {}
    redis.call("HSET", queue.messages, job_field .. id, cmsgpack.pack(job))
  end
end
