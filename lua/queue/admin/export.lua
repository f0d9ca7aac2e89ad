--- queue.export: read a page of the messages in one part of a queue, with all their stored data.
-- Promises: changes nothing. A message that stays in its part appears on at least one page, whatever happens to other messages
--   between pages.
-- KEYS: fence messages ready delayed inflight urgent expiring ordering_queue dead removed shared?
-- ARGV:
--   part: inflight, delayed, waiting, urgent, ready, dead or finished
--   member?: the last member of the previous page, empty = from the first
--   place=0: that member's score, or its position from 1 in the ready list
--   only_cleanups?: 1 = examine up to 1000 messages, and show only the cleanups among them
-- Replies:
--   OK more member:bytes place:text now_ms? messages[id:text score:text record:bytes expires_at:digits delivered:bytes
--     reason:text has_turn follows_batch job:bytes result:bytes progress:bytes traceback:text journal?:bytes wind_down?:bytes
--     key_position? is_overtaken?]:
--     more = 1 if another page follows, for which member and place are the arguments.
--     score is the message's score or position in the part.
--     has_turn = 1 if the message has a reason field, as when it is claimed or held back by a rate limit.
--     follows_batch = 1 if it waits for a batch to end.
--     wind_down is the message's own, or its job's if the message is that job's first waiting cleanup.
--     key_position is a dead letter's position in its ordering key, or 0. is_overtaken = 1 if a later message of that key is done.
--     The other values may be empty, and are described in queue/lib/storage/record
-- Complexity: O(n log m) with n messages in a page, at most 100, and m messages of the queue; O(m / 100) to find a position in
--   the list. Reads up to 1 MiB and one more message
-- Retry: read-only

-- An export may read a queue while it is in use. Each part is one Redis key: `ready` is a list, and the others are sorted sets.
-- Consumers remove messages between pages, so an offset would skip some. The cursor is therefore the last member that was read,
-- together with its score. In the list, a message's position serves as its score.
--
-- A cleanup is a message that a job stores with queue.on_failure, and that is released into the queue if the job fails. A
-- wind-down cancels and awaits the children of a job that has ended, before that job's cleanups run
-- (see queue/lib/jobs/wind_down).
local Clock = require("lib.clock")
local Chain = require("queue.lib.jobs.chain")
local Job = require("queue.lib.jobs.job")
local Journal = require("queue.lib.steps.journal")
local DeadOrder = require("queue.lib.storage.dead_order")
local JobRecord = require("queue.lib.storage.job_record")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local part, last_member, last_score = ARGV.part, ARGV.member, ARGV.place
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

-- Returns the rank at which the page begins in a sorted set. If the cursor's member has left or moved, the page begins at its
-- old score, so members with that score are exported again. Finished messages share `expiring` with others, and have a range of
-- scores of their own (see queue/lib/storage/scores).
local function start_in_set(set)
  if last_member == "" and part == "finished" then
    return redis.call("ZCOUNT", set, "-inf", "(" .. string.format("%.0f", Scores.finished_band))
  elseif last_member == "" then
    return 0
  elseif part == "waiting" then
    return redis.call("ZLEXCOUNT", set, "-", "[" .. last_member)
  elseif tonumber(redis.call("ZSCORE", set, last_member)) == tonumber(last_score) then
    return redis.call("ZRANK", set, last_member) + 1
  end
  return redis.call("ZCOUNT", set, "-inf", "(" .. last_score)
end

-- Returns the index at which the page begins in the ready list, and true. The cursor's member moves as consumers take messages,
-- so one call searches `scan_max` entries on each side of its old position. If the search must continue nearer the head, the
-- function returns the position for the next call, and false.
local function start_in_list()
  local at = tonumber(last_score)
  if at == 0 or redis.call("LINDEX", KEYS.ready, at - 1) == last_member then
    return at, true
  end
  local from = math.max(at - scan_max, 0)
  for offset, id in ipairs(redis.call("LRANGE", KEYS.ready, from, at + scan_max)) do
    if id == last_member then
      return from + offset, true
    end
  end
  local has_searched_to_head = from == 0 -- the last member has left, so the page begins at the head
  return from, has_searched_to_head
end

-- Returns the members of a sorted set from this rank on, and their scores.
local function range_of_set(set, start)
  local found = redis.call("ZRANGE", set, start, start + page_max - 1, "WITHSCORES")
  local members, scores = {}, {}
  for number = 1, #found / 2 do
    members[number], scores[number] = found[2 * number - 1], found[2 * number]
  end
  return members, scores
end

-- Returns the ids of the list from this index on, and their positions.
local function range_of_list(start)
  local ids = redis.call("LRANGE", KEYS.ready, start, start + page_max - 1)
  local positions = {}
  for number = 1, #ids do
    positions[number] = tostring(start + number)
  end
  return ids, positions
end

-- Find the members of the page.
local members, page_scores
if sets[part] then
  members, page_scores = range_of_set(sets[part], start_in_set(sets[part]))
else
  local start, is_found = start_in_list()
  if not is_found then
    return { OK, 1, last_member, tostring(start), Clock.now_ms() }
  end
  members, page_scores = range_of_list(start)
end
if #members == 0 then
  return { OK, 0, last_member, last_score, Clock.now_ms() }
end

-- Returns whether an id in the ready list is left over from a message that is now in another state. Removing a message leaves
-- its id in the list for a while. Meanwhile the message may be kept as finished, or a new message may use the id.
local function is_elsewhere(id)
  if part ~= "ready" or redis.call("HEXISTS", KEYS.removed, id) == 0 then
    return false
  end
  for _, set in ipairs({ KEYS.inflight, KEYS.delayed, KEYS.urgent, KEYS.dead }) do
    if redis.call("ZSCORE", set, id) then
      return true
    end
  end
  return Job.is_finished(KEYS.messages, id) or redis.call("HEXISTS", KEYS.messages, Record.member_field .. id) == 1
end

-- Returns the id of the job whose wind-down is exported with this message, which is normally the message itself. A wind-down
-- can outlive its job's record, so the first of that job's waiting cleanups carries it (see queue/lib/jobs/chain).
local function wind_down_job_id(id, member)
  local chain_job_id = part == "waiting" and Chain.job_id_of(member)
  if not chain_job_id then
    return id
  end
  local chain_start = Record.ordering_range(Record.chain_field .. chain_job_id)
  local is_first = redis.call("ZLEXCOUNT", KEYS.ordering_queue, chain_start, "(" .. member) == 0
  return is_first and chain_job_id or id
end

-- Returns a message's values in the order of the reply, and their size in bytes. Returns nil if the message is to be skipped.
local function read_row(member, score)
  local id = part == "waiting" and Record.ordering_member_id(member) or member
  if only_cleanups and not JobRecord.read(KEYS.messages, id).cleanup_of then
    return nil
  end
  local record, delivered, reason, job, result, progress, traceback = unpack(redis.call(
    "HMGET", KEYS.messages, id, Record.delivery_field .. id, Record.reason_field .. id, Record.job_field .. id,
    Record.result_field .. id, Record.progress_field .. id, Record.traceback_field .. id
  ))
  if not record or is_elsewhere(id) then
    return nil
  end
  local _, expires_at = Record.attributes_of(record)
  local journal = Journal.read(KEYS.messages, id) or ""
  local wind_down = job and redis.call("HGET", KEYS.messages, Record.wind_down_field .. wind_down_job_id(id, member)) or ""
  local follows_batch = part == "waiting" and string.sub(Record.ordering_member_key(member), 1, 1) == Record.batch_field
  if KEYS.shared then
    record = record .. (redis.call("HGET", KEYS.shared, id) or SharedPayloads.missing)
  end
  local position, key
  if part == "dead" then
    position, key = DeadOrder.position_of({ messages = KEYS.messages }, id)
  end
  local row = {
    id,
    part == "finished" and string.format("%.0f", score - Scores.finished_band) or score,
    record,
    string.format("%.0f", expires_at),
    delivered or "",
    Record.without_claim(reason),
    reason and 1 or 0, -- has_turn
    follows_batch and 1 or 0,
    job or "",
    result or "",
    progress or "",
    traceback or "",
    journal,
    wind_down,
    position or 0,
    position and DeadOrder.has_later_done({ messages = KEYS.messages }, key, position) and 1 or 0,
  }
  return row, #record + #(result or "") + #(progress or "") + #(traceback or "") + #journal + #wind_down
end

-- Appends the rows of a page to `reply`. Returns how many of the members it has examined, and whether another page follows.
local function append_page(reply)
  local length, bytes = #reply, 0
  for number, member in ipairs(members) do
    local is_full = bytes > bytes_max
    local is_past_part = part == "finished" and tonumber(page_scores[number]) >= Scores.cancelling_band
    if is_full or is_past_part then
      return number - 1, is_full
    end
    local row, row_bytes = read_row(member, page_scores[number])
    if row then
      for at = 1, #row do
        reply[length + at] = row[at]
      end
      length = length + #row
      bytes = bytes + row_bytes
    end
  end
  return #members, #members == page_max
end

local more_at, member_at, score_at = 2, 3, 4 -- positions in the reply, filled in after the page is read
local reply = { OK, 0, "", "", Clock.now_ms() }
local examined, has_more = append_page(reply)
reply[more_at] = has_more and 1 or 0
reply[member_at] = members[examined] or last_member
reply[score_at] = page_scores[examined] or last_score
return reply
