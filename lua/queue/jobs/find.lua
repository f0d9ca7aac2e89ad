--- queue.find: find one message of a topic, and count the messages before it.
-- Promises: changes nothing.
-- KEYS: fence messages ready delayed inflight settings urgent expiring ordering_queue keys_in_flight dead removed shared?
-- ARGV:
--   id: of the message
-- Replies:
--   OK now_ms state:text ahead at_ms:digits delivered:bytes record:bytes reason:text traceback?:text job?:bytes result?:bytes
--     progress?:bytes is_kept? journal?:bytes awaited_id?:text awaited_topic?:text: Redis time; the state:
--     ready, delayed, inflight, waiting, dead or finished;
--     ahead = number of messages before a ready one, or, for a waiting one, the messages of its ordering key that wait before
--     it or hold a slot, or the pending members of its batch, -1 = not known; is_kept = 1 if it is kept after its end; the other
--     fields as in queue.peek and queue/lib/storage/record
--     The last two are those of awaited_job in queue/lib/jobs/wind_down
--   MESSAGE_UNKNOWN settings?:bytes: there is no such message; the topic's settings, if they name other queues that may have it
-- Complexity: O(log m) with m messages; searches the first 1000 of the list of ready ones
-- Retry: read-only
local Clock = require("lib.clock")
local Chain = require("queue.lib.jobs.chain")
local WindDown = require("queue.lib.jobs.wind_down")
local Journal = require("queue.lib.steps.journal")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local id, scan_max = ARGV.id, 1000
local unknown = -1 -- in place of the number of messages ahead
local record, delivered, reason, place =
  unpack(redis.call("HMGET", KEYS.messages, id, Record.delivery_field .. id, Record.reason_field .. id, Record.place_field .. id))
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

local function ahead_in_ordering_queue()
  local key = Record.ordering_member_key(place)
  if string.sub(key, 1, 1) == Record.batch_field then
    return Record.read_packed(KEYS.messages, key).pending or unknown
  end
  local before = redis.call("ZLEXCOUNT", KEYS.ordering_queue, (Record.ordering_range(key)), "(" .. place)
  -- The key is held by the messages with its slots, or by the active cleanup of a chain.
  return before + (redis.call("HGET", KEYS.keys_in_flight, key) or redis.call("HEXISTS", KEYS.messages, key))
end

local function ahead_of_ready()
  local rank = redis.call("ZRANK", KEYS.urgent, id)
  if rank then
    return rank
  end
  -- Ids of removed messages do not count, even if they are equal to this one.
  local at = redis.call("EXISTS", KEYS.removed) == 0 and redis.call("LPOS", KEYS.ready, id, "MAXLEN", scan_max)
  return at and at + redis.call("ZCARD", KEYS.urgent) or unknown
end

-- Returns the state, the number of messages ahead, and the time that belongs to the state.
local function locate()
  if result then
    local score = redis.call("ZSCORE", KEYS.expiring, id) or Scores.finished_band
    return "finished", unknown, string.format("%.0f", score - Scores.finished_band)
  end
  if place then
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
local owner = place and Chain.owner(place) or id
if redis.call("HEXISTS", KEYS.messages, Record.chain_field .. owner) == 1 then
  awaited_id, awaited_topic = WindDown.awaited_job({ messages = KEYS.messages }, owner)
end
return {
  OK, Clock.now_ms(), state, ahead, at_ms, delivered or "", record, Record.without_claim(reason),
  traceback or "", job or "", result or "", progress or "", keep_ms > 0 and 1 or 0,
  Journal.read(KEYS.messages, id) or "", awaited_id, awaited_topic,
}
