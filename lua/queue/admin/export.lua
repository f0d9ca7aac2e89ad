--- queue.export: show a page of the messages in one part of a queue, with all that is stored of them.
-- Promises: changes nothing. A message that stays in its part is on some page, whatever happens to the others between pages.
--   It may be on more than one.
-- KEYS: fence messages ready delayed inflight urgent expiring ordering_queue dead removed shared?
-- ARGV:
--   part: inflight, delayed, waiting, urgent, ready, dead or finished
--   member?: the last member of the previous page, empty = from the first
--   place=0: its score; in the list of ready messages, its position from 1
--   only_cleanups?: 1 = examine up to 1000 messages, and show only the cleanups among them
-- Replies:
--   OK more member:bytes place:text now_ms? messages[id:text score:text record:bytes expires_at:digits delivered:bytes reason:text
--     has_turn follows_batch job:bytes result:bytes progress:bytes traceback:text journal?:bytes wind_down?:bytes]:
--     more = 1 if a page follows, and the arguments for it. score: the time that belongs to the part.
--     has_turn = 1 if the message is claimed or held back.
--     wind_down: its own, or that of its job if it is the first cleanup that waits for it.
--     The other values are described in queue/lib/storage/record; each may be empty
-- Complexity: O(n log m) with n messages in a page, at most 100, and m messages of the queue; O(m / 100) to find a place in
--   the list. Reads up to 1 MiB and one more message
-- Retry: read-only
local Clock = require("lib.clock")
local Chain = require("queue.lib.jobs.chain")
local Job = require("queue.lib.jobs.job")
local Journal = require("queue.lib.steps.journal")
local JobRecord = require("queue.lib.storage.job_record")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local part, last, place = ARGV.part, ARGV.member, ARGV.place
local only_cleanups = ARGV.only_cleanups == "1"
local scan_max, bytes_max = 1000, 1048576
local page_max = only_cleanups and scan_max or 100
local sets = {
  inflight = KEYS.inflight,
  delayed = KEYS.delayed,
  waiting = KEYS.ordering_queue,
  urgent = KEYS.urgent,
  dead = KEYS.dead,
  finished = KEYS.expiring,
}

-- The rank at which a page of a sorted set begins. If the last member has left, those with its score are shown again.
local function start_in(set)
  if last == "" then
    return part == "finished" and redis.call("ZCOUNT", set, "-inf", "(" .. string.format("%.0f", Scores.finished_band)) or 0
  elseif part == "waiting" then
    return redis.call("ZLEXCOUNT", set, "-", "[" .. last)
  elseif tonumber(redis.call("ZSCORE", set, last)) == tonumber(place) then
    return redis.call("ZRANK", set, last) + 1
  end
  return redis.call("ZCOUNT", set, "-inf", "(" .. place)
end

-- The same in the list, whose head may have moved. Also returns whether the page begins there. If not, the next call searches for
-- the last member from that position, which is nearer the head.
local function start_in_list()
  local at = tonumber(place)
  if at == 0 or redis.call("LINDEX", KEYS.ready, at - 1) == last then
    return at, true
  end
  local from = math.max(at - scan_max, 0)
  for offset, id in ipairs(redis.call("LRANGE", KEYS.ready, from, at + scan_max)) do
    if id == last then
      return from + offset, true
    end
  end
  return from, from == 0
end

-- Pairs of member and place.
local found = {}
if sets[part] then
  local start = start_in(sets[part])
  found = redis.call("ZRANGE", sets[part], start, start + page_max - 1, "WITHSCORES")
else
  local start, is_found = start_in_list()
  if not is_found then
    return { OK, 1, last, tostring(start), Clock.now_ms() }
  end
  for offset, id in ipairs(redis.call("LRANGE", KEYS.ready, start, start + page_max - 1)) do
    found[#found + 1], found[#found + 2] = id, tostring(start + offset)
  end
end

-- The id of a removed message stays in the list for a while. It may be kept as finished, or be used again.
local function is_elsewhere(id)
  if part ~= "ready" or redis.call("HEXISTS", KEYS.removed, id) == 0 then
    return false
  end
  for _, set in ipairs({ KEYS.inflight, KEYS.delayed, KEYS.urgent, KEYS.dead }) do
    if redis.call("ZSCORE", set, id) then
      return true
    end
  end
  return Job.is_finished(KEYS.messages, id) or redis.call("HEXISTS", KEYS.messages, Record.place_field .. id) == 1
end

local function wind_down_of(id, member)
  local owner = part == "waiting" and Chain.owner(member)
  local chain_begins = owner and Record.ordering_range(Record.chain_field .. owner)
  local is_first = owner and redis.call("ZLEXCOUNT", KEYS.ordering_queue, chain_begins, "(" .. member) == 0
  return redis.call("HGET", KEYS.messages, Record.wind_down_field .. (is_first and owner or id))
end

local more_at, member_at, place_at = 2, 3, 4 -- in the reply
local reply, bytes = { OK, #found == 2 * page_max and 1 or 0, last, place, Clock.now_ms() }, 0
for at = 1, #found, 2 do
  local member, score = found[at], found[at + 1]
  if bytes > bytes_max or part == "finished" and tonumber(score) >= Scores.cancelling_band then
    reply[more_at] = bytes > bytes_max and 1 or 0
    break
  end
  reply[member_at], reply[place_at] = member, score
  local id = part == "waiting" and Record.ordering_member_id(member) or member
  local is_wanted = not only_cleanups or JobRecord.read(KEYS.messages, id).cleanup_of
  local record, delivered, reason, job, result, progress, traceback = unpack(is_wanted and redis.call(
    "HMGET", KEYS.messages, id, Record.delivery_field .. id, Record.reason_field .. id, Record.job_field .. id,
    Record.result_field .. id, Record.progress_field .. id, Record.traceback_field .. id
  ) or {})
  if record and not is_elsewhere(id) then
    local _, expires_at = Record.attributes_of(record)
    local journal = Journal.read(KEYS.messages, id)
    local wind_down = job and wind_down_of(id, member) or ""
    local follows_batch = part == "waiting" and string.sub(Record.ordering_member_key(member), 1, 1) == Record.batch_field
    record = record .. (KEYS.shared and (redis.call("HGET", KEYS.shared, id) or SharedPayloads.missing) or "")
    bytes = bytes + #record + #(result or "") + #(progress or "") + #(traceback or "") + #(journal or "") + #wind_down
    for _, value in ipairs({
      id, part == "finished" and string.format("%.0f", score - Scores.finished_band) or score, record,
      string.format("%.0f", expires_at), delivered or "", Record.without_claim(reason), reason and 1 or 0, follows_batch and 1 or 0,
      job or "", result or "", progress or "", traceback or "", journal or "", wind_down,
    }) do
      reply[#reply + 1] = value
    end
  end
end
return reply
