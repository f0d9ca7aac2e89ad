-- The journal of a durable job: its steps, the signals that it received, and the errors of its last attempts. Only queues with
-- `has_jobs` have journals. Their format is in queue/lib/steps/journal_entry. This module reads and replaces them as one text;
-- queue/lib/steps/journal_pages writes single entries.
local Limits = require("limits")
local JournalEntry = require("queue.lib.steps.journal_entry")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local Journal = {}

local pages_per_command = 500

-- Returns the text of a job's journal, or false if it has none, and its full pages. A caller may name one further field, whose
-- value comes third and costs no command.
function Journal.read(messages, id, ...)
  local last, packed, further = unpack(redis.call("HMGET", messages, Record.journal_field .. id, Record.pages_field .. id, ...))
  local pages = {}
  if not packed then
    return last, pages, further
  end
  local full = cmsgpack.unpack(packed)
  local count = full.pages
  for first = 1, count, pages_per_command do
    local fields = {}
    for number = first, math.min(first + pages_per_command - 1, count) do
      fields[#fields + 1] = Record.page_field(id, number)
    end
    for _, page in ipairs(redis.call("HMGET", messages, unpack(fields))) do
      pages[#pages + 1] = page
    end
  end
  local open = full.is_marked and redis.call("HGET", messages, Record.page_field(id, Record.open_page)) or ""
  local errors = redis.call("HGET", messages, Record.page_field(id, Record.errors_page)) or ""
  return table.concat(pages) .. last .. open .. errors, pages, further
end

-- Deletes all but the last page of a journal. `full`: the value of its pages_field.
function Journal.delete_pages(queue, id, full)
  local count = cmsgpack.unpack(full).pages
  for number = -Record.index_pages, count do
    redis.call("HDEL", queue.messages, Record.page_field(id, number))
  end
  redis.call("HDEL", queue.messages, Record.pages_field .. id, Record.page_field(id, Record.open_page))
  ReadBudget.count_work(queue, ReadBudget.page_deletion_cost * count)
end

local function delete_full_pages(queue, id)
  local full = redis.call("HGET", queue.messages, Record.pages_field .. id)
  if full then
    Journal.delete_pages(queue, id, full)
  end
end

function Journal.replace(queue, id, text)
  delete_full_pages(queue, id)
  redis.call("HSET", queue.messages, Record.journal_field .. id, text)
end

function Journal.delete(queue, id)
  delete_full_pages(queue, id)
  redis.call("HDEL", queue.messages, Record.journal_field .. id)
end

-- Adds the error of an attempt to the journal of a job, if it has one. The oldest error makes room. Errors are optional: if this
-- is the script's first write and Redis is out of memory, the error is dropped.
function Journal.add_error(queue, id, attempt, message)
  local has_pages = redis.call("HEXISTS", queue.messages, Record.pages_field .. id) == 1
  local field = has_pages and Record.page_field(id, Record.errors_page) or Record.journal_field .. id
  local text = redis.call("HGET", queue.messages, field) or has_pages and ""
  if not text then
    return
  end
  if #JournalEntry.entries_in(ReadBudget.count_read(queue, text), JournalEntry.error_section) >= Limits.journal_errors_max then
    text = JournalEntry.with_entry_replaced(text, JournalEntry.next_entry(text, JournalEntry.error_section, 1), "")
  end
  local shortened = string.sub(message, 1, Limits.journal_error_bytes_max)
  local entry = JournalEntry.build(JournalEntry.error_section, attempt, "failed", queue.now_ms, 0, shortened)
  redis.pcall("HSET", queue.messages, field, text .. entry)
end

return Journal
