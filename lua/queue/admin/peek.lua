--- queue.peek: read a page of messages, chosen by state or by id, without delivering them.
-- Promises: changes nothing. Messages that change state between pages may be missed or shown twice.
-- KEYS: fence messages ready delayed inflight urgent expiring ordering_queue dead removed shared?
-- ARGV:
--   state: ready, delayed, inflight, waiting, dead or finished
--   offset: number of messages to skip
--   limit: maximum number of messages to show, at most 100
--   ids?: ids of the messages, separated by <nul>. If given, `state` is ignored
--   with_journals?: 1 = also reply with the states, and the journals of delayed messages
-- Replies:
--   OK next messages[id:text at_ms:digits delivered:bytes record:bytes reason:text traceback?:text job?:bytes] now_ms
--     states?:array journals?:array: next is the offset of the following page, or -1 at the end. now_ms is Redis time.
--     at_ms is when the delay or the visibility timeout ends, when the message died, or until when it is kept.
--     A message's other values may be empty, and are described in queue/lib/storage/record.
--     states and journals have one item for each message
-- Complexity: O(log m + n) with m messages in the state and n = limit; O(offset) in a list. Beyond the first 10 000 of a list,
--   a message that was removed and published again may be shown twice
-- Retry: read-only
local Clock = require("lib.clock")
local Limits = require("limits")
local MessageState = require("queue.lib.jobs.message_state")
local Journal = require("queue.lib.steps.journal")
local Message = require("queue.lib.storage.message")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local offset, limit = tonumber(ARGV.offset), math.min(ARGV.limit, Limits.peek_max)
local scan_max, no_next_page = 10000, -1
local timed_sets = { delayed = KEYS.delayed, inflight = KEYS.inflight, dead = KEYS.dead }
local queue =
  { messages = KEYS.messages, expiring = KEYS.expiring, delayed = KEYS.delayed, inflight = KEYS.inflight, dead = KEYS.dead }

-- Returns `count` ids of the ready list, after the first `past`. A removed message leaves its id in the list, with a tombstone
-- in KEYS.removed. Such an id is returned as "", so that offsets stay valid.
-- If the id was published again, only its first occurrences are removed ones. Telling them apart means reading the list from
-- its head, which is done only up to `scan_max`.
local function list_page(past, count)
  local ids = redis.call("LRANGE", KEYS.ready, string.format("%.0f", past), string.format("%.0f", past + count - 1))
  if redis.call("EXISTS", KEYS.removed) == 0 then
    return ids
  end
  local is_removed = Message.tombstone_reader(KEYS.removed)
  if past > 0 and past <= scan_max then
    for _, id in ipairs(redis.call("LRANGE", KEYS.ready, 0, past - 1)) do
      is_removed(id) -- the reader must see each earlier id
    end
  end
  for at, id in ipairs(ids) do
    ids[at] = is_removed(id) and "" or id
  end
  return ids
end

-- Returns the page's ids of ready messages. Messages with a priority come first.
local function ready_ids()
  local ids = redis.call("ZRANGE", KEYS.urgent, string.format("%.0f", offset), string.format("%.0f", offset + limit - 1))
  local list_offset = math.max(offset - redis.call("ZCARD", KEYS.urgent), 0)
  if #ids < limit then
    for _, id in ipairs(list_page(list_offset, limit - #ids)) do
      ids[#ids + 1] = id
    end
  end
  return ids
end

-- Returns the page's ids of messages that wait for their ordering key.
local function waiting_ids()
  local ids = {}
  local members = redis.call("ZRANGE", KEYS.ordering_queue, string.format("%.0f", offset), string.format("%.0f", offset + limit - 1))
  for number, member in ipairs(members) do
    ids[number] = Record.ordering_member_id(member)
  end
  return ids
end

-- Returns the page's share of the ids that the caller gave.
local function given_ids()
  local ids = {}
  for id in string.gmatch(ARGV.ids, "%Z+") do
    ids[#ids + 1] = id
  end
  return { unpack(ids, offset + 1, math.min(offset + limit, #ids)) }
end

-- Returns a range of a sorted set as ids and times. Each score is a time plus the offset `band` (see queue/lib/storage/scores).
local function ids_and_times(set, first_rank, count, band)
  local last_rank = first_rank + count - 1
  local found = redis.call("ZRANGE", set, string.format("%.0f", first_rank), string.format("%.0f", last_rank), "WITHSCORES")
  local ids, times = {}, {}
  for number = 1, #found / 2 do
    ids[number], times[number] = found[2 * number - 1], found[2 * number] - band
  end
  return ids, times
end

local function finished_ids_and_times()
  local first_rank = redis.call("ZCOUNT", KEYS.expiring, "-inf", Scores.finished_band - 1)
  local total = redis.call("ZCOUNT", KEYS.expiring, Scores.finished_band, Scores.cancelling_band - 1)
  local count = math.min(limit, total - offset)
  if count <= 0 then
    return {}, {}
  end
  return ids_and_times(KEYS.expiring, first_rank + offset, count, Scores.finished_band)
end

-- Find the ids of the page.
local has_ids = ARGV.ids ~= ""
local ids
local times = {}
if has_ids then
  ids = given_ids()
elseif ARGV.state == "finished" then
  ids, times = finished_ids_and_times()
elseif timed_sets[ARGV.state] then
  ids, times = ids_and_times(timed_sets[ARGV.state], offset, limit, 0)
elseif ARGV.state == "waiting" then
  ids = waiting_ids()
else
  ids = ready_ids()
end

-- Read the messages. The page ends early when the call has read its maximum number of bytes.
local next_offset = #ids == limit and offset + limit or no_next_page
local values, states, journals = {}, {}, {}
local bytes = 0
for number, id in ipairs(ids) do
  local state, at_ms = ARGV.state, times[number]
  if has_ids then
    state, at_ms = MessageState.of(queue, id)
  end
  local record, delivered, reason, traceback, job = unpack(redis.call(
    "HMGET", KEYS.messages, id, Record.delivery_field .. id, Record.reason_field .. id, Record.traceback_field .. id,
    Record.job_field .. id
  ))
  if record and KEYS.shared then
    record = record .. (redis.call("HGET", KEYS.shared, id) or SharedPayloads.missing)
  end
  if record then
    if bytes > Limits.script_read_bytes_max then
      next_offset = offset + number - 1
      break
    end
    local shows_journal = state == "delayed" and ARGV.with_journals == "1"
    local journal = shows_journal and Journal.read(KEYS.messages, id) or ""
    bytes = bytes + #record + ReadBudget.journal_read_factor * #journal
    local length = #values
    values[length + 1] = id
    values[length + 2] = at_ms and string.format("%.0f", math.ceil(at_ms)) or ""
    values[length + 3] = delivered or ""
    values[length + 4] = record
    values[length + 5] = Record.without_claim(reason)
    values[length + 6] = traceback or ""
    values[length + 7] = job or ""
    states[#states + 1], journals[#journals + 1] = state, journal
  end
end
if ARGV.with_journals == "1" then
  return { OK, next_offset, values, Clock.now_ms(), states, journals }
end
return { OK, next_offset, values, Clock.now_ms() }
