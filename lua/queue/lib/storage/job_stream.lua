-- The stored form of a job's stream: a Redis Stream with an entry for each batch. No other Lua file parses or builds one.
--
-- The id of an entry is `<offset of its end>-<time in ms>`, so MINID trims the stream by size. Its fields, in this order:
--   from      the offset of its beginning; 0 for the first entry of a stream
--   delivery  attempt and time of the delivery that has written it
--   number    of the batch in that delivery
--   is_gap    1 if items may be missing before the batch
--   has_more  1 if the worker has announced a further batch
--   batch     the items (simpul_server/queue/streams/entries.py); may be empty
local Limits = require("limits")
local Queue = require("queue.lib.storage.queue")

local JobStream = {}

-- What an entry counts beside its batch.
local entry_bytes = 32
-- Redis allocates a stream in blocks, so the smallest one takes a whole block. Fields and unused space add about a quarter.
local block_bytes, memory_per_byte = 4096, 1.25
-- A page has this many entries whatever their size, because its first is usually one that the reader has already.
local page_entries_min = 3

local function id_of(entry)
  return entry[1]
end

local function end_offset(entry_id)
  return tonumber(string.match(entry_id, "%d+"))
end

local function parse_stream_entry(entry)
  local _, from, _, delivery, _, number, _, is_gap, _, has_more, _, batch = unpack(entry[2])
  return {
    id = id_of(entry), from = from, delivery = delivery, number = tonumber(number),
    is_gap = is_gap == "1", has_more = has_more == "1", batch = batch,
  }
end

-- nil if the stream has no entry.
function JobStream.last(stream)
  local entry = redis.call("XREVRANGE", stream, "+", "-", "COUNT", 1)[1]
  return entry and parse_stream_entry(entry)
end

-- Up to `count` entries, from the one with the id `first`. If there is no such entry, from the oldest. `bytes_max`: the size of
-- the entries after the first, or nil for any. Also returns whether further entries follow.
function JobStream.page(stream, first, count, bytes_max)
  local stored = first ~= "" and redis.call("XRANGE", stream, first, "+", "COUNT", page_entries_min) or {}
  if not stored[1] or id_of(stored[1]) ~= first then
    stored = redis.call("XRANGE", stream, "-", "+", "COUNT", page_entries_min)
  end
  local is_full = false
  if #stored == page_entries_min then
    local to = bytes_max and string.format("%.0f", end_offset(id_of(stored[1])) + bytes_max) or "+"
    for _, entry in ipairs(redis.call("XRANGE", stream, "(" .. id_of(stored[#stored]), to, "COUNT", count - #stored)) do
      table.insert(stored, entry)
    end
    is_full = id_of(stored[#stored]) ~= JobStream.last(stream).id
  end
  local entries = {}
  for number, entry in ipairs(stored) do
    entries[number] = parse_stream_entry(entry)
  end
  return entries, is_full
end

-- `last`: from JobStream.last. `entry`: the fields without `from`. Returns about how much memory the stream takes now.
function JobStream.append(stream, last, entry, now_ms)
  local from = last and end_offset(last.id) or 0
  local to = from + entry_bytes + #entry.batch
  local kept_from = math.max(to - Limits.stream_bytes_max, 0)
  redis.call(
    "XADD", stream, "MINID", string.format("%.0f", kept_from), string.format("%.0f-%.0f", to, now_ms),
    "from", string.format("%.0f", from), "delivery", entry.delivery, "number", entry.number,
    "is_gap", entry.is_gap and 1 or 0, "has_more", entry.has_more and 1 or 0, "batch", entry.batch
  )
  return math.ceil((to - kept_from) * memory_per_byte / block_bytes) * block_bytes
end

-- How long a stream lasts after its last entry; 0 if the job is not kept, and so has none. `job`: its job record.
function JobStream.keep_ms(settings, job)
  -- Until its parent releases it, a child has the longest keep_ms possible. Its stream does not last that long.
  local is_held_child = job.batch and job.keep_ms == Limits.keep_finished_ms_max
  local keep_ms = job.keep_ms
  if is_held_child or not keep_ms then
    keep_ms = job.own_keep_ms or Queue.with_settings({}, redis.call("GET", settings)).config.keep_finished_ms or 0
  end
  if keep_ms == 0 and not is_held_child then
    return 0
  end
  return math.max(keep_ms, Limits.stream_keep_ms_min)
end

-- Whether a stream without entries means that items may be lost. `job`: its job record.
function JobStream.may_have_emitted(job)
  return job.has_stream or job.lacks_output
end

return JobStream
