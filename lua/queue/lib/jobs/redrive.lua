-- Whether a dead job may run again, and with which journal. simpul_server/queue/dead_letters/skipped_jobs.py explains the reasons.
--- @use queue/lib/jobs/cleanup_entry, queue/lib/jobs/wind_down, queue/lib/steps/child_checks, queue/lib/steps/journal
--- @use queue/lib/steps/journal_failures, queue/lib/storage/job_record, queue/lib/storage/read_budget

local function has_dead_cleanup(queue, journal)
  for _, id in ipairs(cleanup_ids(journal, "released")) do
    count_work(queue, cleanup_lookup_cost)
    if redis.call("ZSCORE", queue.dead, id) then
      return true
    end
  end
  return false
end

-- Returns the text of the journal with which a job runs again; or nil, and why it may not. `job`: its job record.
local function journal_after_redrive(queue, job, journal, restarts)
  if job.is_undone then
    return nil, "parent_undone"
  elseif job.is_superseded then
    return nil, "job_restarted"
  elseif restarts and has_dead_cleanup(queue, journal) then
    return nil, "cleanup_dead"
  elseif restarts then
    return ""
  elseif has_cleanup(journal, "released") then
    return nil, "cleanup_released"
  end
  return without_failures(journal), "continued_after_failure"
end

-- The unfinished cleanups of a job that is restarted still run. But once dead, they and their children would undo its new run.
local function supersede_cleanups(queue, journal)
  for _, id in ipairs(cleanup_ids(journal, "released")) do
    count_work(queue, cleanup_lookup_cost)
    local cleanup = read_job(queue.messages, id)
    if cleanup.cleanup_of and not cleanup.state then
      mark_cleanup_superseded(queue.messages, id, cleanup)
      if cleanup.children and redis.call("ZSCORE", queue.dead, id) then
        begin_wind_down(queue, id, groups_in(queue, count_read(queue, (read_journal(queue.messages, id)))), true)
      end
    end
  end
end

-- Keeps the dead letters of a saga's run from being redriven after a new run. An import does not mark released cleanups in `job`.
local function supersede_run(queue, id, job, journal)
  if is_in_saga(job) or has_cleanup(journal, "released") then
    supersede_cleanups(queue, journal)
    begin_wind_down(queue, id, groups_in(queue, journal), true, true)
  end
end

-- Lets a job start from the beginning: it has no journal, and its unfinished children are cancelled.
local function forget_run(queue, id, job, journal)
  supersede_run(queue, id, job, journal)
  delete_journal(queue, id)
  if job.children or job.has_cleanups then
    check_children_of(queue, job)
    mark_restarted(queue.messages, id, job)
  end
end
