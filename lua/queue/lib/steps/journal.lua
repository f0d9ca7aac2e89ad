-- The journal of a durable job: its steps, the signals that it received, and the errors of its last attempts. Only queues with
-- `has_jobs` have journals. Their format is in queue/lib/steps/journal_entry. This module reads and replaces them as one text;
-- queue/lib/steps/journal_pages writes single entries.
--- @use limits, queue/lib/steps/journal_entry, queue/lib/storage/read_budget, queue/lib/storage/record

local pages_per_command = 500

-- Returns the text of a job's journal, or false if it has none, and its full pages.
local function read_journal(messages, id)
  local last, packed = unpack(redis.call("HMGET", messages, journal_field .. id, pages_field .. id))
  local pages = {}
  if not packed then
    return last, pages
  end
  local full = cmsgpack.unpack(packed)
  local count = full.pages
  for first = 1, count, pages_per_command do
    local fields = {}
    for number = first, math.min(first + pages_per_command - 1, count) do
      fields[#fields + 1] = page_field(id, number)
    end
    for _, page in ipairs(redis.call("HMGET", messages, unpack(fields))) do
      pages[#pages + 1] = page
    end
  end
  local open = full.is_marked and redis.call("HGET", messages, page_field(id, open_page)) or ""
  return table.concat(pages) .. last .. open .. (redis.call("HGET", messages, page_field(id, errors_page)) or ""), pages
end

-- Deletes all but the last page of a journal. `full`: the value of its pages_field.
local function delete_pages(queue, id, full)
  local count = cmsgpack.unpack(full).pages
  for number = -index_pages, count do
    redis.call("HDEL", queue.messages, page_field(id, number))
  end
  redis.call("HDEL", queue.messages, pages_field .. id, page_field(id, open_page))
  count_work(queue, page_deletion_cost * count)
end

local function delete_full_pages(queue, id)
  local full = redis.call("HGET", queue.messages, pages_field .. id)
  if full then
    delete_pages(queue, id, full)
  end
end

local function replace_journal(queue, id, text)
  delete_full_pages(queue, id)
  redis.call("HSET", queue.messages, journal_field .. id, text)
end

local function delete_journal(queue, id)
  delete_full_pages(queue, id)
  redis.call("HDEL", queue.messages, journal_field .. id)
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
    text = with_entry_replaced(text, next_entry(text, error_section, 1), "")
  end
  local entry = journal_entry(error_section, attempt, "failed", queue.now_ms, 0, string.sub(message, 1, journal_error_bytes_max))
  redis.pcall("HSET", queue.messages, field, text .. entry)
end
