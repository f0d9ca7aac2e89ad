-- The record of a job, in its job_field (see queue/lib/storage/record). No other Lua file changes one. It is packed, by name, and
-- has only the values that apply:
--   keep_ms               how long it is kept after its end, in place of the topic's setting
--   state, finished_ms    how and when it ended
--   is_cancelled          it was cancelled in flight, and has not ended yet
--   is_journal_dropped    see queue.drop_journals
--   has_stream            it has emitted (see queue.emit). Earlier scripts ignore this, and keep it
--   lacks_output          it has run before it came here without a stream, so its stream begins with a gap
--   group                 its group for `coalesce`
--   batch, stem           the name of its batch, and what distinguishes that from earlier batches of the name
--   is_counted            the batch knows of its end
-- Parents and children (see queue/lib/steps/children):
--   children              the checks of its open steps, as a set
--   lent_to               the message that last got its place in a full topic
--   own_keep_ms           a child's keep_ms, which applies once its parent has released it
-- Sagas (see queue/lib/jobs/cleanup and queue/lib/jobs/wind_down):
--   has_cleanups          its journal may hold cleanups
--   had_cleanups          it had cleanups before a restart, so queue.rerun skips it
--   in_saga               its parent was in a saga. A job that has cleanups is in one without this mark
--   cleanup_of            of a released cleanup: the id of its job
--   is_awaited            of a released cleanup: its job's parent waits for it
--   is_undone             a job above it was undone, restarted or rerun, so no redrive may run it
--   is_superseded         a job above it was restarted, so no redrive may run it. A child with this mark has passed it on
--   has_dead_descendants  it is kept like a dead letter, so that a later wind-down finds them. Its own dead cleanup counts, too
--
-- A transition changes the table `job`, which comes from JobRecord.read, and stores it.
local Limits = require("limits")
local Record = require("queue.lib.storage.record")

local JobRecord = {}

-- `packed`: the value of job_field, or false.
function JobRecord.parse(packed)
  return packed and cmsgpack.unpack(packed) or {}
end

-- An empty table if the message has no such record.
function JobRecord.read(messages, id)
  local packed = redis.call("HGET", messages, Record.job_field .. id)
  return packed and cmsgpack.unpack(packed) or {}
end

function JobRecord.is_in_saga(job)
  return job.in_saga or job.has_cleanups
end

-- For this module only.
local function save_job(messages, id, job)
  redis.call("HSET", messages, Record.job_field .. id, cmsgpack.pack(job))
end

-- New jobs

-- `options`: see queue/lib/publishing/options.
function JobRecord.create(messages, id, options)
  save_job(messages, id, { keep_ms = options.keep_ms, batch = options.batch, stem = options.stem })
end

function JobRecord.create_coalescing(messages, id, keep_ms, group)
  save_job(messages, id, { keep_ms = keep_ms, group = group })
end

function JobRecord.create_cleanup(messages, id, keep_ms, job_id, is_awaited)
  save_job(messages, id, { keep_ms = keep_ms, cleanup_of = job_id, is_awaited = is_awaited })
end

-- A job of a saga returns from a dead-letter topic.
function JobRecord.create_returned(messages, id, keep_ms)
  save_job(messages, id, { keep_ms = keep_ms, in_saga = true })
end

function JobRecord.create_imported(messages, id, exported)
  save_job(messages, id, exported)
end

-- The record of a new child, which join_children stores.
function JobRecord.new_child(own_keep_ms, in_saga)
  return { own_keep_ms = own_keep_ms, in_saga = in_saga or nil }
end

-- Any job

function JobRecord.set_keep_ms(messages, id, job, keep_ms)
  job.keep_ms = keep_ms
  save_job(messages, id, job)
end

function JobRecord.mark_cancelling(messages, id, job)
  job.is_cancelled = true
  save_job(messages, id, job)
end

-- Stores only the record of a dead letter, because any other is finished or deleted next.
function JobRecord.mark_counted(messages, id, job, is_buried)
  job.is_counted = true
  if is_buried then
    save_job(messages, id, job)
  end
end

-- Stores the result in the same command.
function JobRecord.mark_finished(messages, id, job, state, now_ms, result)
  job.state, job.finished_ms, job.is_cancelled = state, now_ms, nil
  redis.call("HSET", messages, Record.job_field .. id, cmsgpack.pack(job), Record.result_field .. id, result)
end

-- Deletes the result. `is_counted` stays, so that its batch counts the job once.
function JobRecord.mark_unfinished(messages, id, job)
  job.state, job.finished_ms, job.is_cancelled = nil, nil, false -- an empty table would be packed as an array
  save_job(messages, id, job)
  redis.call("HDEL", messages, Record.result_field .. id)
end

function JobRecord.mark_has_stream(messages, id, job)
  job.has_stream = true
  save_job(messages, id, job)
end

function JobRecord.mark_lacks_output(messages, id, job)
  job.lacks_output = true
  save_job(messages, id, job)
end

function JobRecord.mark_journal_dropped(messages, id, job)
  job.is_journal_dropped = true
  save_job(messages, id, job)
end

function JobRecord.mark_restarted(messages, id, job)
  job.had_cleanups = job.has_cleanups or job.had_cleanups
  job.children, job.has_cleanups, job.lent_to = nil, false, nil -- an empty table would be packed as an array
  save_job(messages, id, job)
end

-- Parents and children

function JobRecord.set_children_open(messages, id, job, check, is_open)
  job.children = job.children or {}
  job.children[check] = is_open or nil
  save_job(messages, id, job)
end

function JobRecord.forget_children(messages, id, job, checks)
  for _, check in ipairs(checks) do
    job.children[check] = nil
  end
  save_job(messages, id, job)
end

function JobRecord.mark_place_lent(messages, id, job, borrower_id)
  job.lent_to = borrower_id
  save_job(messages, id, job)
end

function JobRecord.join_children(messages, id, job, batch_name, batch_stem)
  job.batch, job.stem, job.is_counted, job.keep_ms = batch_name, batch_stem, nil, Limits.keep_finished_ms_max
  save_job(messages, id, job)
end

-- Sagas

function JobRecord.mark_has_cleanups(messages, id, job)
  job.has_cleanups = true
  save_job(messages, id, job)
end

-- For a message that was imported or moved here.
function JobRecord.restore_saga_marks(messages, id, job, cleanup_of, has_cleanups, has_children)
  job.cleanup_of, job.has_cleanups, job.children = cleanup_of, has_cleanups or nil, job.children or has_children and {} or nil
  save_job(messages, id, job)
end

-- The wind-down of its parent has reached a child.
function JobRecord.mark_stopped(messages, id, job, undoes, supersedes)
  if supersedes then
    job.is_superseded = true
  end
  job.in_saga, job.is_undone = true, job.is_undone or undoes or nil
  save_job(messages, id, job)
end

function JobRecord.mark_cleanup_superseded(messages, id, job)
  job.is_superseded = true
  save_job(messages, id, job)
end

function JobRecord.mark_not_awaited(messages, id, job)
  job.is_awaited = nil
  save_job(messages, id, job)
end

function JobRecord.mark_dead_descendants(messages, id, job)
  job.has_dead_descendants = true
  save_job(messages, id, job)
end

return JobRecord
