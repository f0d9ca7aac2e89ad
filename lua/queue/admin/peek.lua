--- queue.peek: show a page of the messages in one state, or of those with some ids, without delivering them.
-- Promises: changes nothing. Messages that change state between pages may be missed or shown twice.
-- KEYS: fence messages ready delayed inflight urgent expiring ordering_queue dead removed shared?
-- ARGV:
--   state: ready, delayed, inflight, waiting, dead or finished
--   offset: number of messages to skip
--   limit: maximum number of messages to show, at most 100
--   ids?: the ids, with a <nul> between them; `state` is then ignored
--   with_journals?: 1 = also reply with the states, and the journals of delayed messages
-- Replies:
--   OK next messages[id:text at_ms:digits delivered:bytes record:bytes reason:text traceback?:text job?:bytes] now_ms
--     states?:array journals?:array: next is the offset of the following page, -1 at the end; at_ms is the end of the delay or of
--     the visibility timeout, the time at which it became a dead letter, or until which it is kept; delivered and job are
--     described in queue/lib/storage/record; each may be empty; now_ms is Redis time; states and journals have one item for each
--     message
-- Complexity: O(log m + n) with m messages in the state and n = limit; O(offset) in a list. Beyond the first 10 000 of a list,
--   a message that was removed and published again may be shown twice
-- Retry: read-only
local Clock = require("lib.clock")
local Limits = require("limits")
local Job = require("queue.lib.jobs.job")
local Journal = require("queue.lib.steps.journal")
local Message = require("queue.lib.storage.message")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local offset, limit = tonumber(ARGV.offset), math.min(ARGV.limit, Limits.peek_max)
local scan_max, no_next_page = 10000, -1
local sets = { delayed = KEYS.delayed, inflight = KEYS.inflight, waiting = KEYS.ordering_queue, dead = KEYS.dead }

-- Ids of the list, with an empty one in place of each that is to be skipped. Far behind the head, it is not known which ids
-- came earlier.
local function list_page(past, count)
  local ids = redis.call("LRANGE", KEYS.ready, past, past + count - 1)
  if redis.call("EXISTS", KEYS.removed) == 0 then
    return ids
  end
  local is_removed = Message.tombstone_reader(KEYS.removed)
  if past > 0 and past <= scan_max then
    for _, id in ipairs(redis.call("LRANGE", KEYS.ready, 0, past - 1)) do
      is_removed(id)
    end
  end
  for at, id in ipairs(ids) do
    ids[at] = is_removed(id) and "" or id
  end
  return ids
end

-- The state of a message, and its score in the set of that state if that is a time.
local function locate(id)
  if Job.is_finished(KEYS.messages, id) then
    return "finished", redis.call("ZSCORE", KEYS.expiring, id) or Scores.finished_band
  end
  for _, name in ipairs({ "delayed", "inflight", "dead" }) do
    local score = redis.call("ZSCORE", sets[name], id)
    if score then
      return name, score
    end
  end
  return redis.call("HEXISTS", KEYS.messages, Record.place_field .. id) == 1 and "waiting" or "ready"
end

-- Pairs of member and score. The score is false for ready messages, and for given ids.
local function page(state)
  local pairs_of = {}
  if ARGV.ids ~= "" then
    for id in string.gmatch(ARGV.ids, "%Z+") do
      pairs_of[#pairs_of + 1] = id
      pairs_of[#pairs_of + 1] = false
    end
    return { unpack(pairs_of, 2 * offset + 1, math.min(2 * (offset + limit), #pairs_of)) }
  end
  if state == "finished" then
    local first = redis.call("ZCOUNT", KEYS.expiring, "-inf", Scores.finished_band - 1)
    local count = math.min(limit, redis.call("ZCOUNT", KEYS.expiring, Scores.finished_band, Scores.cancelling_band - 1) - offset)
    return count > 0 and redis.call("ZRANGE", KEYS.expiring, first + offset, first + offset + count - 1, "WITHSCORES") or {}
  end
  if sets[state] then
    return redis.call("ZRANGE", sets[state], offset, offset + limit - 1, "WITHSCORES")
  end
  local first = redis.call("ZRANGE", KEYS.urgent, offset, offset + limit - 1)
  local past = math.max(offset - redis.call("ZCARD", KEYS.urgent), 0)
  local rest = limit > #first and list_page(past, limit - #first) or {}
  for _, ids in ipairs({ first, rest }) do
    for _, id in ipairs(ids) do
      pairs_of[#pairs_of + 1] = id
      pairs_of[#pairs_of + 1] = false
    end
  end
  return pairs_of
end

local found, out, bytes, next_offset = page(ARGV.state), {}, 0, no_next_page
local states, journals = {}, {}
if #found == 2 * limit then
  next_offset = offset + limit
end
for at = 1, #found, 2 do
  local state, id, score = ARGV.state, found[at], found[at + 1]
  if ARGV.ids ~= "" then
    state, score = locate(id)
  elseif state == "waiting" then
    id, score = Record.ordering_member_id(id), nil
  end
  local at_ms = score and score - (state == "finished" and Scores.finished_band or 0)
  local record, delivered, reason, traceback, job = unpack(redis.call(
    "HMGET", KEYS.messages, id, Record.delivery_field .. id, Record.reason_field .. id, Record.traceback_field .. id,
    Record.job_field .. id
  ))
  if record and KEYS.shared then
    record = record .. (redis.call("HGET", KEYS.shared, id) or SharedPayloads.missing)
  end
  if record then
    if bytes > Limits.script_read_bytes_max then
      next_offset = offset + (at - 1) / 2
      break
    end
    local journal = state == "delayed" and ARGV.with_journals == "1" and Journal.read(KEYS.messages, id) or ""
    bytes = bytes + #record + ReadBudget.journal_read_factor * #journal
    out[#out + 1] = id
    out[#out + 1] = at_ms and string.format("%.0f", math.ceil(at_ms)) or ""
    out[#out + 1] = delivered or ""
    out[#out + 1] = record
    out[#out + 1] = Record.without_claim(reason)
    out[#out + 1] = traceback or ""
    out[#out + 1] = job or ""
    states[#states + 1], journals[#journals + 1] = state, journal
  end
end
if ARGV.with_journals == "1" then
  return { OK, next_offset, out, Clock.now_ms(), states, journals }
end
return { OK, next_offset, out, Clock.now_ms() }
