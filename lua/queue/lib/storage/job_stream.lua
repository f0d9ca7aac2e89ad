-- The stored form of a job's stream, which is the output that the job emits while it runs. It is a Redis Stream with one entry
-- for each batch of items. No other Lua file parses or builds these entries.
--
-- An entry's id is `<byte offset of its end>-<time in ms>`, so MINID can trim the stream by size. Its fields are, in this order:
--   from      the byte offset at which the entry begins, which is 0 for the stream's first entry
--   delivery  the attempt and time of the delivery that wrote the entry
--   number    the batch's sequence number within that delivery
--   is_gap    1 if items may be missing before the batch
--   has_more  1 if the worker has announced a further batch
--   batch     the items, if any (simpul_server/queue/streams/entries.py)
local Limits = require("limits")
local Queue = require("queue.lib.storage.queue")

local JobStream = {}

-- The overhead that each entry adds to the offsets, in addition to the size of its batch.
local entry_bytes = 32
-- These values estimate a stream's memory. Redis allocates whole blocks, and fields and unused space add about a quarter.
local block_bytes, memory_per_byte = 4096, 1.25
-- The number of entries that a page may have whatever their size. The reader usually has the first entry already.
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

-- Returns the newest entry, or nil if the stream is empty.
function JobStream.last(stream)
  local entry = redis.call("XREVRANGE", stream, "+", "-", "COUNT", 1)[1]
  return entry and parse_stream_entry(entry)
end

-- Returns up to `count` entries, and whether more follow. The page starts at the entry with the id `first`, or at the oldest
-- entry if that id does not exist. `bytes_max`, if given, limits the total size of the entries after the first.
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

-- Appends an entry, trims the stream, and returns an estimate of the stream's memory in bytes. `last` comes from JobStream.last,
-- and `entry` has all fields except `from`.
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

-- Returns how long a stream is kept after its last entry, given the job record `job`. Returns 0 if the job is not kept after it
-- ends, because such a job has no stream.
function JobStream.keep_ms(settings, job)
  -- A child has the longest possible keep_ms while its parent needs it. Its stream uses the child's own keep_ms instead.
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

-- Returns whether the job with the record `job` may have emitted items. If so, an empty stream may mean that they were lost.
function JobStream.may_have_emitted(job)
  return job.has_stream or job.lacks_output
end

return JobStream
