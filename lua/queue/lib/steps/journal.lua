-- Reads, replaces and deletes a durable job's journal as a whole.
--
-- The journal stores the job's steps, signals, cleanups and latest errors, so that a later run can skip the work that is done.
-- Only queues with `has_jobs` have journals. queue/lib/steps/journal_entry defines the text of a journal, and
-- queue/lib/steps/journal_pages splits it into pages and writes single entries.
local Limits = require("limits")
local JournalEntry = require("queue.lib.steps.journal_entry")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local Journal = {}

local pages_per_command = 500

-- Returns the whole text of a job's journal, or false if it has none, and the list of its full pages. To save a command, the
-- caller may pass one further field of `messages`, whose value is returned third.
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

-- Deletes all pages of a journal except the last. `full` is the value of the job's pages_field.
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

-- Adds the error of an attempt of the job, or of its step `step_name`, to the job's journal. At the limit, the oldest error is
-- dropped. The job does not depend on these errors, so the write is allowed to fail, as it does if it is the script's first write
-- and Redis is full.
function Journal.add_error(queue, id, attempt, message, step_name)
  local has_pages = redis.call("HEXISTS", queue.messages, Record.pages_field .. id) == 1
  local field = has_pages and Record.page_field(id, Record.errors_page) or Record.journal_field .. id
  local text = redis.call("HGET", queue.messages, field) or ""
  if #JournalEntry.entries_in(ReadBudget.count_read(queue, text), JournalEntry.error_section) >= Limits.journal_errors_max then
    text = JournalEntry.with_entry_replaced(text, JournalEntry.next_entry(text, JournalEntry.error_section, 1), "")
  end
  local shortened = string.sub(message, 1, Limits.journal_error_bytes_max)
  local name = step_name and attempt .. " " .. step_name or attempt
  local entry = JournalEntry.build(JournalEntry.error_section, name, "failed", queue.now_ms, 0, shortened)
  redis.pcall("HSET", queue.messages, field, text .. entry)
end

return Journal
