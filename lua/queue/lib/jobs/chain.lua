-- Runs the cleanups of a failed job one at a time (see queue/lib/jobs/cleanup). That sequence is the job's chain.
--
-- The job's chain_field (see queue/lib/storage/record) has the id of the active cleanup. The other cleanups wait in
-- `ordering_queue`, with that field's name as their ordering key. If the job is restarted, or its id is published again, it waits
-- behind them, so that they cannot undo its new work. Chain.acquire_for_new has the one exception.
--
-- While the job's children are being stopped (see queue/lib/jobs/wind_down), no cleanup becomes active and the field is empty.
local DeadOrder = require("queue.lib.storage.dead_order")
local Flow = require("queue.lib.storage.flow")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local Chain = {}

-- Like Message.acquire_key_slot, for a message that may first have to wait in a chain. Returns true if the message may become
-- ready now, and otherwise adds it to `ordering_queue`. For a cleanup, `cleanup_of` is the id of the job that released it.
function Chain.acquire_slots(queue, id, key, cleanup_of, resumes, position)
  local chain = queue.config.has_jobs and Record.chain_field .. (cleanup_of or id)
  if chain and redis.call("HEXISTS", queue.messages, chain) == 1 then
    local member = Record.ordering_member(chain, redis.call("HINCRBY", queue.flow, Flow.sequence_field, 1), id)
    redis.call("ZADD", queue.ordering_queue, 0, member)
    redis.call("HSET", queue.messages, Record.member_field .. id, member)
    return false
  elseif cleanup_of then
    redis.call("HSET", queue.messages, chain, id)
  end
  return Message.acquire_key_slot(queue, id, key, cleanup_of, resumes, position)
end

-- Like Chain.acquire_slots, for a message that was never delivered. By default, cleanups hold their ordering key until they end.
-- A message with an ordering key then waits only for that key, so that later messages with the key cannot overtake it.
function Chain.acquire_for_new(queue, id, key)
  if key == "" or Queue.frees_key_slots(queue) then
    return Chain.acquire_slots(queue, id, key)
  end
  return Message.acquire_key_slot(queue, id, key)
end

-- Starts the next message in the chain of `job_id`, if `id` is the active cleanup. Call this when a cleanup ends, before it frees
-- its slot of the ordering key. Also call it with an empty `id` when a wind-down ends.
function Chain.advance(queue, id, job_id)
  local messages, chain = queue.messages, Record.chain_field .. job_id
  if redis.call("HGET", messages, chain) ~= id then
    return
  elseif redis.call("HEXISTS", messages, Record.wind_down_field .. job_id) == 1 then
    redis.call("HSET", messages, chain, "")
    return
  end
  redis.call("HDEL", messages, chain)
  local from, to = Record.ordering_range(chain)
  -- The next message may be the job itself, which never occupies the chain. In that case the cleanup behind it starts too.
  for _, member in ipairs(redis.call("ZRANGEBYLEX", queue.ordering_queue, from, to, "LIMIT", 0, 2)) do
    id = Record.ordering_member_id(member)
    local priority, _, key = Record.attributes_of(ReadBudget.read_record(queue, id))
    redis.call("ZREM", queue.ordering_queue, member)
    redis.call("HDEL", messages, Record.member_field .. id)
    local position = id == job_id and key ~= "" and DeadOrder.position_of(queue, id)
    if Chain.acquire_slots(queue, id, key, id ~= job_id and job_id, false, position) then
      Message.make_ready_from_now(queue, id, priority)
    end
    if id ~= job_id then
      return
    end
  end
end

-- Returns whether an ended job has yet to settle: either its wind-down is in progress, or its parent awaits its active cleanup.
-- Outside a wind-down, the second value is the id of the active cleanup.
function Chain.is_unsettled(messages, id)
  local active = redis.call("HGET", messages, Record.chain_field .. id)
  if not active then
    return false
  elseif redis.call("HEXISTS", messages, Record.wind_down_field .. id) == 1 then
    return true
  end
  return JobRecord.read(messages, active).is_awaited == true, active
end

-- Returns the ids of the active cleanup and of the messages that wait in the chain of `job_id`.
function Chain.member_ids(queue, job_id)
  local chain = Record.chain_field .. job_id
  local active = redis.call("HGET", queue.messages, chain)
  if not active then
    return {}
  end
  local ids = active == "" and {} or { active }
  for _, member in ipairs(redis.call("ZRANGEBYLEX", queue.ordering_queue, Record.ordering_range(chain))) do
    ids[#ids + 1] = Record.ordering_member_id(member)
  end
  return ids
end

-- Returns the id of the job in whose chain a member of `ordering_queue` waits, or false if the member is not in a chain.
function Chain.job_id_of(member)
  return string.sub(member, 1, 1) == Record.chain_field and string.sub(Record.ordering_member_key(member), 2)
end

return Chain
