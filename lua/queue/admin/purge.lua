--- queue.purge: remove messages of a topic, or the whole topic.
-- Promises: messages in flight stay, unless the whole topic is removed. Removing a topic leaves nothing of it.
-- KEYS: fence outcome queue
-- ARGV:
--   state?: ready, delayed, waiting, dead or finished = remove the messages in this state; topic = remove the whole topic;
--     empty = remove the messages with the given ids
--   is_forced?: 1 = remove the topic even while messages are in flight, empty = refuse that
--   id?+: id of a message, empty = all in the state. With a state, an id is removed only if it is in that state. The
--     state dead includes a dead letter that has moved to or from another topic
-- Replies:
--   OK removed more inflight?:array with_streams?:array: removed is the number of removed messages. more = 1 if the caller must
--     call again. inflight has the given ids that stay because they are in flight. with_streams has the ids to pass to
--     queue.drop_streams
--   TOPIC_IN_USE why:text: refused: messages are in flight, or the topic has subscriptions, or it is a subscription that was
--     not removed with queue.unsubscribe
--   TOPIC_UNKNOWN: refused: the whole topic is to be removed, but there is none
-- Complexity: O(n log m) with n removed, at most 1000 a call, or 200 of a topic with jobs, and m in the state; reads about 8 MiB

-- One call removes a limited number of messages, so that it does not block Redis. The node repeats the call while `more` is 1.
-- The read budget limits the bytes that one call reads (see queue/lib/storage/read_budget).
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local Limits = require("limits")
local Ending = require("queue.lib.delivery.ending")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Job = require("queue.lib.jobs.job")
local MessageState = require("queue.lib.jobs.message_state")
local Due = require("queue.lib.storage.due")
local Headers = require("queue.lib.storage.headers")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")

local queue, early_reply = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local state, config = ARGV.state, queue.config
local has_ids = (ARGV[FIRST.id] or "") ~= ""
if state == "topic" then
  if config.subscriptions or (config.subscription and not config.is_leaving) then
    return { TOPIC_IN_USE, config.subscription and "subscription" or "subscriptions" }
  end
  if redis.call("EXISTS", queue.messages, queue.settings) == 0 then
    return { TOPIC_UNKNOWN }
  end
  if ARGV.is_forced ~= "1" and redis.call("ZCOUNT", queue.inflight, "(" .. queue.now_ms, "+inf") > 0 then
    return { TOPIC_IN_USE, "inflight" }
  end
end
-- Starting below zero doubles the read budget. A purge can afford that, because it sends no records back.
queue.bytes_read = -Limits.script_read_bytes_max
local batch_max = config.has_jobs and Limits.jobs_at_once_max or Limits.queue_move_max

-- Each purge_ function returns how many messages it has removed, and whether more are left. `count` is the most that it may
-- remove.

-- Removes the first messages of a sorted set. `id_of` extracts the id if the set's members are not plain ids.
local function purge_set(set, count, id_of)
  local removed = 0
  for _, member in ipairs(redis.call("ZRANGE", set, 0, count - 1)) do
    if ReadBudget.has_room(queue) then
      Ending.discard(queue, id_of and id_of(member) or member, "removed")
      removed = removed + 1
    end
  end
  return removed, redis.call("EXISTS", set) == 1
end

-- Removes ready messages, starting with those that have a priority. It pops ids from the ready list, because Ending.discard
-- would leave them there for consumers to skip. Ids that the read budget does not cover are pushed back.
local function purge_ready(count)
  local removed = purge_set(queue.urgent, count)
  local ids = redis.call("LPOP", queue.ready, math.max(count - removed, 1)) or {}
  local examined = 0
  while examined < #ids and ReadBudget.has_room(queue) do
    examined = examined + 1
    local id = ids[examined]
    if not Message.consume_tombstone(queue, id) then
      local _, _, key = Record.attributes_of(ReadBudget.read_record(queue, id))
      Ending.end_message(queue, id, "removed", key)
      removed = removed + 1
    end
  end
  for at = #ids, examined + 1, -1 do
    redis.call("LPUSH", queue.ready, ids[at])
  end
  return removed, redis.call("EXISTS", queue.urgent, queue.ready) > 0
end

local function purge_finished(count)
  local removed = 0
  for _, id in ipairs(Job.first_finished(queue, Scores.finished_band - 1, count)) do
    if ReadBudget.has_room(queue) then
      Ending.end_message(queue, id, "removed", "")
      removed = removed + 1
    end
  end
  return removed, #Job.first_finished(queue, Scores.finished_band - 1, 1) > 0
end

local function purge_state(name, count)
  if name == "ready" then
    return purge_ready(count)
  elseif name == "finished" then
    return purge_finished(count)
  elseif name == "waiting" then
    return purge_set(queue.ordering_queue, count, Record.ordering_member_id)
  elseif name == "inflight" and state == "topic" then
    return purge_set(queue.inflight, count)
  elseif name == "dead" then
    return purge_set(queue.dead, count)
  end
  return purge_set(queue.delayed, count)
end

-- Returns whether the message is a dead letter that has moved: either away, leaving a finished job here, or here from another
-- topic.
local function is_moved_letter(id)
  local ended_as = JobRecord.read(queue.messages, id).state
  if ended_as then
    return ended_as == "dead"
  end
  -- A move gives a message an id that ends in "~" and 12 hex digits. Only such records are read, because reading the others
  -- would use up the read budget again in every call.
  local has_id_of_move = string.find(id, "~%x%x%x%x%x%x%x%x%x%x%x%x$") ~= nil
  return has_id_of_move and Headers.was_sent_here(ReadBudget.read_record(queue, id))
end

-- Decides what to do with one given id. Returns "remove", "inflight", "skip", or "undecided" if the read budget is used up.
-- Without a state, any message can be removed. With a state, only one in that state can, or a moved dead letter.
local function verdict_on(id)
  if state ~= "" and MessageState.of(queue, id) ~= state then
    if state ~= "dead" then
      return "skip"
    elseif not ReadBudget.has_room(queue) then
      return "undecided"
    elseif not is_moved_letter(id) then
      return "skip"
    end
  end
  if redis.call("ZSCORE", queue.inflight, id) then
    return "inflight"
  end
  return redis.call("HEXISTS", queue.messages, id) == 1 and "remove" or "skip"
end

-- Removes the messages with the given ids. Its third result lists the ids that stay because they are in flight.
local function purge_ids()
  local removed, more, inflight_ids = 0, false, {}
  for at = FIRST.id, math.min(#ARGV, FIRST.id + Limits.queue_move_max - 1) do
    local id = ARGV[at]
    local verdict = verdict_on(id)
    if verdict == "remove" then
      if removed < batch_max and ReadBudget.has_room(queue) then
        Ending.discard(queue, id, "removed")
        removed = removed + 1
      else
        more = true
      end
    elseif verdict == "inflight" then
      inflight_ids[#inflight_ids + 1] = id
    elseif verdict == "undecided" then
      more = removed > 0 -- otherwise another call would stop at the same id
      break
    end
  end
  return removed, more, inflight_ids
end

-- Removes the messages in all states, and then the topic's Redis keys. Messages that wait for an ordering key go first, because
-- removing the messages ahead of them would make them ready.
local function purge_topic()
  local removed = 0
  for _, name in ipairs({ "waiting", "delayed", "inflight", "ready", "dead", "finished" }) do
    local count, more = purge_state(name, math.max(batch_max - removed, 1))
    removed = removed + count
    if more then
      return removed, true
    end
  end
  redis.call("UNLINK", queue.messages, queue.settings, queue.expiring, queue.keys_in_flight, queue.seen, queue.removed, queue.flow)
  redis.call("ZREM", queue.due, queue.ready)
  queue.packed_settings, queue.is_indexed = nil, nil
  -- If consumers are waiting, create the topic again, as if they had arrived after the removal. The next publish then wakes
  -- them.
  if not queue.shared and redis.call("EXISTS", queue.waiting_consumers) == 1 then
    Queue.mark_special(queue)
    Due.process_by(queue, queue.now_ms)
  end
  return removed, false
end

Memory.ignore_maxmemory(queue.due)
queue.with_streams = {} -- collects the ids of removed jobs that have a stream
local removed, more, inflight_ids
if state == "topic" then
  removed, more = purge_topic()
elseif state == "" or has_ids then
  removed, more, inflight_ids = purge_ids()
else
  removed, more = purge_state(state, batch_max)
end
if state ~= "topic" and queue.is_indexed then
  WaitingConsumers.wake(queue)
  -- Wake the partition owner, which deletes the topic if it is empty, and the ready list if all its messages are removed.
  Due.process_by(queue, queue.now_ms)
end
local reply = { OK, removed, more and 1 or 0 }
if #queue.with_streams > 0 then
  table.insert(reply, inflight_ids or {})
  table.insert(reply, queue.with_streams)
elseif inflight_ids and #inflight_ids > 0 then
  reply[#reply + 1] = inflight_ids
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
