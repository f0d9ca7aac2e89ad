-- The journal of a durable job: its steps, the signals that it received, and the errors of its last attempts. Only queues with
-- `has_jobs` have journals. This module has their text, in which they are read, moved and imported; queue/lib/steps/journal_pages
-- writes them.
--
-- An entry is <nul>, its section, its name, "\1", then `state at_ms until_ms value`. Names have no control characters and values
-- no <nul>, so a plain search finds an entry. simpul_server/queue/steps/journal.py reads and writes the same format.
--   section  name         state                          until_ms                   value
--   s        of the step  done                           0                          its result
--                         sleeping, slept                the end of the sleep
--                         waiting, received, timed_out   the timeout, 0 for none    its signals, between "\2"; see `awaits`
--                         retrying, gave_up, recovered   the next attempt, or 0     four parts
--                         children, then collected       when the job was woken     four parts
--                         or child_failed                for them, or 0
--   g        of a signal  sent                           0                          its data
--   e        the attempt  failed                         0                          the error
--
-- The four parts, with "\2" between them: the number of failed attempts, or the stem and topic of the children; hashes of the
-- steps that ran beside a failure; details as JSON, which only nodes read; the result. The states retrying and children are open:
-- such a step moves to the end when it concludes, because a replay returns steps in the order of the journal.
--- @use limits, queue/lib/storage/read_budget, queue/lib/storage/record

local step_section, signal_section, error_section = "\0s", "\0g", "\0e"

local function journal_entry(section, name, state, at_ms, until_ms, value)
  return section .. name .. string.format("\1%s %.0f %.0f ", state, at_ms, until_ms) .. value
end

-- Returns the name, state and until_ms of an entry, and where its value begins.
local function parse_entry(entry)
  local name, state, until_ms, value_at = string.match(entry, "^..([^\1]+)\1(%S+) %d+ (%d+) ()")
  return name, state, tonumber(until_ms), value_at
end

local function state_of(entry)
  return string.match(entry, "\1(%S+)")
end

-- The first of the four parts of an entry's value.
local function head_of(entry)
  return string.match(entry, "\1%S+ %d+ %d+ ([^\2]*)")
end

local function with_until(entry, until_ms)
  local before, after_at = string.match(entry, "^([^\1]+\1%S+ %d+ )%d+()")
  return before .. string.format("%.0f", until_ms) .. string.sub(entry, after_at)
end

-- A text in which a step has another state; nothing if the step is not in the text.
local function with_step_state(text, name, state)
  local _, to = string.find(text, step_section .. name .. "\1", 1, true)
  return to and string.sub(text, 1, to) .. state .. string.sub(text, (string.find(text, " ", to, true)))
end

-- Returns the first entry from position `from` on that begins with `beginning`, and where it ends; nothing if there is none.
local function next_entry(text, beginning, from)
  from = string.find(text, beginning, from, true)
  if from then
    local to = (string.find(text, "\0", from + 1, true) or #text + 1) - 1
    return string.sub(text, from, to), to
  end
end

local function find_entry(text, section, name)
  return (next_entry(text, section .. name .. "\1", 1))
end

-- The entries of a section, oldest first. The section "\0" has all.
local function entries_in(text, section)
  local entries, entry, to = {}, next_entry(text, section, 1)
  while entry do
    entries[#entries + 1] = entry
    entry, to = next_entry(text, section, to + 1)
  end
  return entries
end

-- Whether this signal ends a wait. A wait without a list of signals has the name of its signal.
local function awaits(wait, signal_name)
  local name, _, _, value_at = parse_entry(wait)
  return value_at > #wait and name == signal_name or string.find(wait, "\2" .. signal_name .. "\2", value_at, true)
end

-- The signal that a wait receives: the oldest of those that it awaits. Signals never change, so neither does the winner.
local function signal_of(text, wait)
  for _, signal in ipairs(entries_in(text, signal_section)) do
    if awaits(wait, (parse_entry(signal))) then
      return signal
    end
  end
end

-- Returns the text of a job's journal, or false if it has none, and its full pages.
local function read_journal(messages, id)
  local last, packed = unpack(redis.call("HMGET", messages, journal_field .. id, pages_field .. id))
  local pages = {}
  if not packed then
    return last, pages
  end
  for number = 1, cmsgpack.unpack(packed).pages do
    pages[number] = redis.call("HGET", messages, page_field(id, number))
  end
  return table.concat(pages) .. last .. (redis.call("HGET", messages, page_field(id, errors_page)) or ""), pages
end

-- Deletes all but the last page of a journal. `full`: the value of its pages_field. A page takes about as long as reading a KiB,
-- and counts so for the read budget.
local function delete_pages(queue, id, full)
  local count = cmsgpack.unpack(full).pages
  for number = -index_pages, count do
    redis.call("HDEL", queue.messages, page_field(id, number))
  end
  redis.call("HDEL", queue.messages, pages_field .. id)
  queue.bytes_read = (queue.bytes_read or 0) + 1024 * count
end

-- Adds the error of an attempt to the journal of a job, if it has one. The oldest error makes room. Errors are optional: if this
-- is the script's first write and Redis is out of memory, the error is dropped.
local function journal_error(queue, id, attempt, message)
  local has_pages = redis.call("HEXISTS", queue.messages, pages_field .. id) == 1
  local field = has_pages and page_field(id, errors_page) or journal_field .. id
  local text = redis.call("HGET", queue.messages, field) or has_pages and ""
  if not text then
    return
  end
  if #entries_in(count_read(queue, text), error_section) >= journal_errors_max then
    local oldest, to = next_entry(text, error_section, 1)
    text = string.sub(text, 1, to - #oldest) .. string.sub(text, to + 1)
  end
  local entry = journal_entry(error_section, attempt, "failed", queue.now_ms, 0, string.sub(message, 1, journal_error_bytes_max))
  redis.pcall("HSET", queue.messages, field, text .. entry)
end
