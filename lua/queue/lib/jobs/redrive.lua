-- What a redrive does with the journal of a job.
--- @use queue/lib/jobs/cleanup, queue/lib/steps/journal_failures

-- Returns the text with which a job resumes; or nil, and why it cannot: its stored steps may have been undone.
local function journal_to_resume(text)
  if has_cleanup(text, "released") then
    return nil, "cleanup_released"
  end
  return without_failures(text), "continued_after_failure"
end
