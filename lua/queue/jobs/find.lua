--- queue.find: read one message of a topic with its state, and count the messages ahead of it.
-- Promises: changes nothing.
-- KEYS: fence messages ready delayed inflight settings urgent expiring ordering_queue keys_in_flight dead removed shared?
-- ARGV:
--   id: id of the message
-- Replies:
--   OK now_ms state:text ahead at_ms:digits delivered:bytes record:bytes reason:text traceback?:text job?:bytes result?:bytes
--     progress?:bytes is_kept? journal?:bytes awaited_id?:text awaited_topic?:text order_skip?:text:
--     now_ms is Redis time.
--     state is ready, delayed, inflight, waiting, dead or finished.
--     ahead is the number of messages before this one, or -1 if unknown. For a waiting message, it counts those with its
--     ordering key that wait before it or hold a slot, or else the pending members of its batch.
--     is_kept = 1 if the message is kept after it ends.
--     awaited_id and awaited_topic name the descendant or cleanup that it waits for (see WindDown.awaited_job).
--     order_skip says why a redrive would skip a dead letter to keep the order of its key.
--     The other values are as in queue.peek and queue/lib/storage/record
--   MESSAGE_UNKNOWN settings?:bytes: there is no such message. The settings are included if they name other queues that may
--     have it
-- Complexity: O(log m) with m messages; searches the first 1000 of the list of ready ones
-- Retry: read-only
local Clock = require("lib.clock")
local Chain = require("queue.lib.jobs.chain")
local WindDown = require("queue.lib.jobs.wind_down")
local Journal = require("queue.lib.steps.journal")
local DeadOrder = require("queue.lib.storage.dead_order")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local id, scan_max = ARGV.id, 1000
local unknown = -1 -- the value of `ahead` when it is not known
local record, delivered, reason, waiting_member =
  unpack(redis.call("HMGET", KEYS.messages, id, Record.delivery_field .. id, Record.reason_field .. id, Record.member_field .. id))
if not record then
  local settings = redis.call("GET", KEYS.settings)
  local config = Queue.with_settings({}, settings).config
  if config.subscriptions or config.dead_letter_topic then
    return { MESSAGE_UNKNOWN, settings }
  end
  return { MESSAGE_UNKNOWN }
end

local traceback, job, result, progress = unpack(redis.call(
  "HMGET", KEYS.messages, Record.traceback_field .. id, Record.job_field .. id, Record.result_field .. id,
  Record.progress_field .. id
))

-- Counts the messages ahead of one that waits in `ordering_queue`: for an ordering key, for a batch, or behind a job's
-- cleanups.
local function ahead_in_ordering_queue()
  local key = Record.ordering_member_key(waiting_member)
  if string.sub(key, 1, 1) == Record.batch_field then
    return Record.read_packed(KEYS.messages, key).pending or unknown
  end
  local before = redis.call("ZLEXCOUNT", KEYS.ordering_queue, (Record.ordering_range(key)), "(" .. waiting_member)
  -- Add the messages that hold the ordering key's slots. Behind a job's cleanups, add 1 for the active one
  -- (see queue/lib/jobs/chain).
  return before + (redis.call("HGET", KEYS.keys_in_flight, key) or redis.call("HEXISTS", KEYS.messages, key))
end

local function ahead_of_ready()
  local rank = redis.call("ZRANK", KEYS.urgent, id)
  if rank then
    return rank
  end
  -- The position is unknown while the list has ids of removed messages. LPOS would count them, and one may even equal this id.
  local at = redis.call("EXISTS", KEYS.removed) == 0 and redis.call("LPOS", KEYS.ready, id, "MAXLEN", scan_max)
  return at and at + redis.call("ZCARD", KEYS.urgent) or unknown
end

-- Returns the message's state, the number of messages ahead of it, and at_ms as in queue.peek.
local function locate()
  if result then
    local score = redis.call("ZSCORE", KEYS.expiring, id) or Scores.finished_band
    return "finished", unknown, string.format("%.0f", score - Scores.finished_band)
  end
  if waiting_member then
    return "waiting", ahead_in_ordering_queue(), ""
  end
  for state, set in pairs({ delayed = KEYS.delayed, inflight = KEYS.inflight, dead = KEYS.dead }) do
    local at_ms = redis.call("ZSCORE", set, id)
    if at_ms then
      return state, unknown, string.format("%.0f", math.ceil(tonumber(at_ms)))
    end
  end
  return "ready", ahead_of_ready(), ""
end

if KEYS.shared then
  record = record .. (redis.call("HGET", KEYS.shared, id) or SharedPayloads.missing)
end
local state, ahead, at_ms = locate()
local config = Queue.with_settings({}, redis.call("GET", KEYS.settings)).config
local keep_ms = job and cmsgpack.unpack(job).keep_ms or config.keep_finished_ms or 0
local awaited_id, awaited_topic
-- A cleanup that has not begun waits for the same job as the failed job that released it.
local job_id = waiting_member and Chain.job_id_of(waiting_member) or id
if redis.call("HEXISTS", KEYS.messages, Record.chain_field .. job_id) == 1 then
  awaited_id, awaited_topic = WindDown.awaited_job({ messages = KEYS.messages }, job_id)
end
local order_skip
if state == "dead" then
  local _, _, key = Record.attributes_of(record)
  local queue = { messages = KEYS.messages, keys_in_flight = KEYS.keys_in_flight }
  local position = DeadOrder.position_of(queue, id)
  -- This script cannot read the limits of single keys. A position shows that the key had one slot when the letter died.
  if position or not config.key_limits then
    queue.config = { key_hold = config.key_hold, key_concurrency = not config.key_limits and config.key_concurrency }
    order_skip = DeadOrder.skip_reason(queue, key, position)
  end
  if order_skip then
    awaited_id, awaited_topic = awaited_id or "", awaited_topic or ""
  end
end
return {
  OK, Clock.now_ms(), state, ahead, at_ms, delivered or "", record, Record.without_claim(reason),
  traceback or "", job or "", result or "", progress or "", keep_ms > 0 and 1 or 0,
  Journal.read(KEYS.messages, id) or "", awaited_id, awaited_topic, order_skip,
}
