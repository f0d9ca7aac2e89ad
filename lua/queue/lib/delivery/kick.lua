-- Makes dead letters or delayed messages ready, for queue.kick and queue.force_redrive.
--
-- A `request` has these fields:
--   are_dead     true for dead letters, and false for delayed messages
--   ids          the ids of the messages. If there are none, `max` messages are taken from the front, after the first `offset`
--   leaves_sent  whether dead letters that another topic sent here stay
--   restarts     whether dead jobs lose their journals
--   forces       whether overtaken letters and letters of unread signals return too
--
-- A `run` collects what one call finds out:
--   is_chosen        the given ids of a restart
--   parent_journals  the old journals of the parents that the request restarts, by id
--   returning        the messages that have yet to ask for their ordering keys. A delayed one has its due time as key_position
--   old_children, parents  as in the reply
-- Replies:
--   OK kicked left unexamined? skipped? unresumable?:array old_children?:bytes parents?:array: kicked messages became ready, and
--     left messages remain in the state.
--     unexamined counts the chosen messages that the call did not reach, and skipped those that it examined but left.
--     unresumable has the id and the reason of each letter that may not run again.
--     old_children has the children of restarted jobs, packed as the groups in queue/lib/jobs/wind_down.
--     parents has the ids of the resumed jobs that await children
local Memory = require("lib.memory")
local Limits = require("limits")
local KeySlots = require("queue.lib.delivery.key_slots")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Chain = require("queue.lib.jobs.chain")
local Redrive = require("queue.lib.jobs.redrive")
local ChildChecks = require("queue.lib.steps.child_checks")
local Children = require("queue.lib.steps.children")
local Journal = require("queue.lib.steps.journal")
local JournalEntry = require("queue.lib.steps.journal_entry")
local UnreadSignals = require("queue.lib.steps.unread_signals")
local DeadOrder = require("queue.lib.storage.dead_order")
local Headers = require("queue.lib.storage.headers")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local Kick = {}

-- Returns the ids among a script's arguments, which begin at position `first`.
function Kick.ids_in(args, first)
  return (args[first] or "") ~= "" and { unpack(args, first, math.min(#args, first + Limits.queue_move_max - 1)) } or {}
end

-- Returns whether a dead job is the child of a job that this request restarts, or has restarted in this call. The parent's id may
-- belong to another topic, so only the stem in its journal proves that.
local function has_restarting_parent(queue, request, run, id, record)
  local parent_id = Children.is_child_id(id) and Headers.parent_id(Record.headers_of(record))
  if not parent_id then
    return false
  end
  local is_requested = not request.ids[1] or run.is_chosen[parent_id]
  if not run.parent_journals[parent_id] and is_requested and redis.call("ZSCORE", queue.dead, parent_id) then
    run.parent_journals[parent_id] = ReadBudget.count_read(queue, (Journal.read(queue.messages, parent_id)))
  end
  return string.find(run.parent_journals[parent_id] or "", string.sub(id, 1, ChildChecks.stem_bytes), 1, true) ~= nil
end

-- Prepares a dead job's journal for its next run. A restart discards the old run. If the job may not run again, this changes
-- nothing and returns the reason. `force_reason` is the reason for which the letter needs force, if any.
local function prepare_job(queue, request, run, id, job, record, force_reason)
  local old_journal = ReadBudget.count_read(queue, (Journal.read(queue.messages, id)))
  local new_journal, why_unresumable = Redrive.journal_after(queue, job, old_journal, request.restarts)
  if not new_journal then
    return why_unresumable
  elseif request.restarts and has_restarting_parent(queue, request, run, id, record) then
    return "parent_dead"
  elseif force_reason then
    return force_reason
  end
  if request.restarts and new_journal == "" then
    run.parent_journals[id] = old_journal
    for _, group in ipairs(Redrive.forget_run(queue, id, job, old_journal)) do
      table.insert(run.old_children, group)
    end
  elseif new_journal ~= old_journal then
    Journal.replace(queue, id, new_journal)
  end
  if JournalEntry.has_state(new_journal, "children") then
    table.insert(run.parents, id)
  end
end

local function requeue(queue, letter)
  local position = DeadOrder.note_return(queue, letter.id, letter.key, letter.cleanup_of)
  if Chain.acquire_slots(queue, letter.id, letter.key, letter.cleanup_of, false, position) then
    Message.make_ready_from_now(queue, letter.id, letter.priority)
  end
end

-- Redrives one dead letter. Returns "kicked" or "skipped", or else "unresumable" and the reason why it may not run again.
local function kick_dead(queue, request, run, id)
  local messages = queue.messages
  local reason = redis.call("HGET", messages, Record.reason_field .. id)
  if Message.is_being_moved(queue, reason) or not redis.call("ZSCORE", queue.dead, id) then
    return "skipped"
  end
  local record = ReadBudget.read_record(queue, id)
  if request.leaves_sent and Headers.was_sent_here(record) then
    return "skipped"
  end
  local priority, expires_at, key = Record.attributes_of(record)
  local position = key ~= "" and DeadOrder.position_of(queue, id) or nil
  local skip_reason
  if not request.forces then
    local has_signals = Record.without_claim(reason) == UnreadSignals.reason
    skip_reason = has_signals and UnreadSignals.reason or DeadOrder.skip_reason(queue, key, position)
  end
  local job = queue.config.has_jobs and JobRecord.read(messages, id)
  if job then
    skip_reason = prepare_job(queue, request, run, id, job, record, skip_reason)
  end
  if skip_reason then
    return "unresumable", skip_reason
  end
  redis.call("ZREM", queue.dead, id)
  redis.call(
    "HDEL", messages, Record.delivery_field .. id, Record.reason_field .. id, Record.traceback_field .. id,
    Record.progress_field .. id
  )
  if expires_at > 0 then
    redis.call("HSET", messages, id, Record.without_expiry(record))
  end
  local letter = { id = id, key = key, priority = priority, key_position = position, cleanup_of = job and job.cleanup_of }
  if letter.cleanup_of then
    requeue(queue, letter) -- a job that this call restarts must find it in its chain
  else
    table.insert(run.returning, letter)
  end
  return "kicked"
end

-- Ends the delay of one message. Returns "kicked" or "skipped".
local function kick_delayed(queue, run, id)
  local delivered, reason = unpack(redis.call("HMGET", queue.messages, Record.delivery_field .. id, Record.reason_field .. id))
  -- A delayed message that has a reason field is claimed (see queue.claim) or held back by a rate limit. It must wait until
  -- that ends.
  local due_at = not reason and tonumber(redis.call("ZSCORE", queue.delayed, id))
  if not due_at then
    return "skipped"
  end
  local priority, _, key = Record.attributes_of(ReadBudget.read_record(queue, id))
  redis.call("ZREM", queue.delayed, id)
  local key_position = key ~= "" and due_at or nil
  table.insert(run.returning, { id = id, key = key, priority = priority, key_position = key_position, delivered = delivered })
  return "kicked"
end

-- Returns the ids to examine, and how many of them are wanted.
local function choose(request, state_key)
  if request.ids[1] then
    return request.ids, #request.ids
  end
  local wanted = math.min(request.max, Limits.queue_move_max)
  -- Dead letters that may not run again do not count towards `max`, so read extra ids to replace them.
  local read_count = request.are_dead and Limits.queue_move_max or wanted
  local ids = redis.call("ZRANGE", state_key, request.offset, request.offset + read_count - 1)
  return ids, math.min(wanted, #ids)
end

-- Kicks the messages, up to the read budget. Returns the reply. Its optional values are included only if
-- there are unexamined messages, unresumable letters, old children or parents.
function Kick.run(queue, request)
  local run = { is_chosen = {}, parent_journals = {}, returning = {}, old_children = {}, parents = {} }
  for _, id in ipairs(request.restarts and request.ids or {}) do
    run.is_chosen[id] = true
  end
  local state_key = request.are_dead and queue.dead or queue.delayed
  local ids, wanted = choose(request, state_key)
  Memory.ignore_maxmemory(queue.messages)
  local examined, kicked = 0, 0
  local unresumable = {} -- two values for each letter: its id, and the reason
  for _, id in ipairs(ids) do
    if examined >= wanted or not ReadBudget.has_room(queue) then
      break
    end
    examined = examined + 1
    local result, why_unresumable
    if request.are_dead then
      result, why_unresumable = kick_dead(queue, request, run, id)
    else
      result = kick_delayed(queue, run, id)
    end
    if result == "kicked" then
      kicked = kicked + 1
    elseif result == "unresumable" then
      table.insert(unresumable, id)
      table.insert(unresumable, why_unresumable)
      if not request.ids[1] then
        wanted = wanted + 1 -- this letter does not count towards `max`
      end
    end
  end
  for _, message in ipairs(DeadOrder.in_key_order(run.returning)) do
    if request.are_dead then
      requeue(queue, message)
    elseif KeySlots.acquire_after_delay(queue, message.id, message.key, message.delivered) then
      Message.make_ready_from_now(queue, message.id, message.priority)
    end
  end
  WaitingConsumers.wake(queue)

  local unexamined = wanted - examined
  -- If the call has reached the last id, report nothing as unexamined. A caller that continued could find jobs that were just
  -- kicked and have died again.
  if examined == #ids and #ids < Limits.queue_move_max then
    unexamined = 0
  end
  local reply = { OK, kicked, redis.call("ZCARD", state_key) }
  if unexamined > 0 or #unresumable > 0 or #run.old_children > 0 or #run.parents > 0 then
    table.insert(reply, unexamined)
    table.insert(reply, examined - kicked)
    table.insert(reply, unresumable)
  end
  if #run.old_children > 0 then
    table.insert(reply, cmsgpack.pack(run.old_children))
  elseif #run.parents > 0 then -- a restart resumes no job
    table.insert(reply, "")
    table.insert(reply, run.parents)
  end
  return reply
end

return Kick
