-- The released cleanups of a job form a chain. One of them is active, and `chain_field` names it (see queue/lib/storage/record).
-- The others wait in `ordering_queue`, with that field as their ordering key. So does the job itself after a restart, and a new
-- one with its id. See Chain.acquire_for_new for the exception.
--
-- During a wind-down (see queue/lib/jobs/wind_down), no cleanup becomes active and the field is empty.
local Flow = require("queue.lib.storage.flow")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local Chain = {}

-- Whether a message may become ready now: acquire_key_slot for one that may have to wait in a chain. `cleanup_of`: the id of its
-- job, if it is a cleanup. `resumes`: as in acquire_key_slot.
function Chain.acquire_slots(queue, id, key, cleanup_of, resumes)
  local chain = queue.config.has_jobs and Record.chain_field .. (cleanup_of or id)
  if chain and redis.call("HEXISTS", queue.messages, chain) == 1 then
    local place = Record.ordering_member(chain, redis.call("HINCRBY", queue.flow, Flow.places_field, 1), id)
    redis.call("ZADD", queue.ordering_queue, 0, place)
    redis.call("HSET", queue.messages, Record.place_field .. id, place)
    return false
  elseif cleanup_of then
    redis.call("HSET", queue.messages, chain, id)
  end
  return Message.acquire_key_slot(queue, id, key, cleanup_of, resumes)
end

-- The same for a message that was never delivered. If cleanups keep their ordering key until they end, a message with a key waits
-- only for that key, so that it keeps its place.
function Chain.acquire_for_new(queue, id, key)
  if key == "" or Queue.frees_key_slots(queue) then
    return Chain.acquire_slots(queue, id, key)
  end
  return Message.acquire_key_slot(queue, id, key)
end

-- Call this when a cleanup ends, before it frees its slot of the ordering key, and with an empty id when a wind-down ends. If that
-- was the active one, the next one starts.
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
  -- The job itself never becomes the active one, so the cleanup behind it starts, too.
  for _, place in ipairs(redis.call("ZRANGEBYLEX", queue.ordering_queue, from, to, "LIMIT", 0, 2)) do
    id = Record.ordering_member_id(place)
    local priority, _, key = Record.attributes_of(ReadBudget.read_record(queue, id))
    redis.call("ZREM", queue.ordering_queue, place)
    redis.call("HDEL", messages, Record.place_field .. id)
    if Chain.acquire_slots(queue, id, key, id ~= job_id and job_id) then
      Message.make_ready_from_now(queue, id, priority)
    end
    if id ~= job_id then
      return
    end
  end
end

-- Whether a job that has ended is not yet settled: it winds down, or its parent awaits its active cleanup. Also returns that
-- cleanup.
function Chain.is_unsettled(messages, id)
  local active = redis.call("HGET", messages, Record.chain_field .. id)
  if not active then
    return false
  elseif redis.call("HEXISTS", messages, Record.wind_down_field .. id) == 1 then
    return true
  end
  return JobRecord.read(messages, active).is_awaited == true, active
end

-- The id of the job in whose chain a message waits, given its member of `ordering_queue`; else false.
function Chain.owner(place)
  return string.sub(place, 1, 1) == Record.chain_field and string.sub(Record.ordering_member_key(place), 2)
end

return Chain
