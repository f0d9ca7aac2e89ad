--- queue.collect_children: read a page of the outcomes of a step's children.
-- Promises: the first page is empty while any child is pending or unpublished. An unfinished child that the batch does not
--   count, because it was imported or redriven, becomes pending. A child counts as unfinished until it has settled.
-- KEYS: fence queue
-- ARGV:
--   stem: common prefix of the children's ids
--   topic_name: name of this topic
--   parent?: the parent's queue, id and step; empty = only make the child at `offset` pending, if a parent waits for it
--   published: how many children the parent knows to be published
--   count: total number of children
--   offset: the number of children before this page
--   never_waits?: 1 = the parent's saga_wait is never, so a child need not settle
--   skips_running?: 1 = read the first page even while children are pending
-- Replies:
--   OK published outcomes[state:text result:bytes reason:bytes error:bytes]: published is the number of children published so
--     far. Each state is unfinished, vanished, or the state in which the child ended
-- Complexity: O(n) with n children, at most 200, within the read budget
-- Retry: always safe

-- Called in the children's queue when a parent job asks for their results. The children of a step form a batch, which counts
-- how many are pending and has the parent woken when none is left (see queue/lib/steps/children). A child's id is made of the
-- stem, a prefix that all children of the step share, and the child's index.
--
-- A child has settled when it has ended, it no longer waits for its own children, and no cleanup that its parent awaits is active
-- (see queue/lib/jobs/wind_down). The read budget limits the bytes that one call reads (see queue/lib/storage/read_budget).
local Memory = require("lib.memory")
local Limits = require("limits")
local Batches = require("queue.lib.jobs.batches")
local Chain = require("queue.lib.jobs.chain")
local WindDown = require("queue.lib.jobs.wind_down")
local Children = require("queue.lib.steps.children")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local stem, offset, count, messages = ARGV.stem, tonumber(ARGV.offset), tonumber(ARGV.count), queue.messages
local batch = Children.read(queue, stem, ARGV.published)
Memory.ignore_maxmemory(messages)

-- Makes an unfinished child pending if the batch is not waiting for it. An imported child does not belong to this batch yet,
-- and a redriven child was already counted as ended.
local function adopt_if_uncounted(id, state, job)
  if state == "unfinished" and (job[Children.opened_at] ~= batch[Children.opened_at] or job.is_counted) then
    Children.adopt(queue, batch, stem, id, job)
  end
end

-- Makes the batch wait for a child that has ended but not settled.
local function keep_pending(id)
  local membership = { batch = stem, [Children.opened_at] = batch[Children.opened_at] }
  if Batches.defer_count(queue, id, membership, 0, Limits.saga_wait_check_ms) then
    batch.pending = batch.pending + 1
  end
end

local function outcome_of(id, state)
  if state == "done" then
    return { state, ReadBudget.count_read(queue, redis.call("HGET", messages, Record.result_field .. id)), "", "" }
  elseif state == "vanished" or state == "unfinished" then
    return { state, "", "", "" }
  end
  local reason, delivered = unpack(redis.call("HMGET", messages, Record.reason_field .. id, Record.delivery_field .. id))
  return { state, "", Record.without_claim(reason), Record.error_of(delivered or "") }
end

-- Adds an imported child to the batch, if a parent still waits for that batch.
local function link_imported_child()
  if batch.check and offset < batch.positions then
    local id = Children.child_id(stem, offset)
    adopt_if_uncounted(id, Children.state_of_child(queue, id))
    redis.call("HSET", messages, Record.batch_field .. stem, cmsgpack.pack(batch))
  end
  return { OK, batch.positions }
end

local function collect_page()
  local reply = { OK, batch.positions }
  local is_readable = offset > 0 or ARGV.skips_running == "1" or batch.pending == 0 and batch.positions >= count
  for index = offset, math.min(offset + Limits.jobs_at_once_max, count) - 1 do
    if not (is_readable and ReadBudget.has_room(queue)) then
      break
    end
    local id = Children.child_id(stem, index)
    local state, job = Children.state_of_child(queue, id)
    adopt_if_uncounted(id, state, job)
    local may_be_unsettled = state ~= "unfinished" and (state ~= "done" or JobRecord.is_in_saga(job))
    if may_be_unsettled and Chain.is_unsettled(messages, id) then
      if ARGV.never_waits == "1" then
        WindDown.keep_unawaited_child(queue, id, job)
      else
        keep_pending(id)
        state = "unfinished"
      end
    end
    for _, value in ipairs(outcome_of(id, state)) do
      reply[#reply + 1] = value
    end
  end
  Children.save(queue, batch, stem, ARGV.topic_name, ARGV.parent)
  return reply
end

if ARGV.parent == "" then
  return link_imported_child()
end
return collect_page()
