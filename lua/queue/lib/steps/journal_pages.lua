-- Writes a job's journal in pages, so that the cost of a write depends on the new entry and not on the size of the journal. A
-- script calls JournalPages.open, changes the returned table with the functions below, and writes it with JournalPages.save.
--
-- Each page is a hash field (see queue/lib/storage/record). New entries are appended to the last page. When that exceeds
-- `page_bytes`, its entries move to "full pages", which are rewritten only when one of their steps changes. The last page can
-- still have any length: a journal that was moved, imported or written in data layout 5 is entirely in it until the next write.
--
-- A small index has a hash of the name of each step and sent record in the full pages. It shows that a name is new without reading
-- those pages.
--
-- Open concurrent waits (see queue/lib/steps/open_calls) have a page of their own, and do not count towards the journal's limits.
-- Nor does what Simpul adds to the job's own data: the run times of steps, the digests of children, and the sent records.
-- Replies:
--   JOURNAL_FULL unit:text limit: refused: the job would have more than this many steps, signals or bytes
local Limits = require("limits")
local Journal = require("queue.lib.steps.journal")
local JournalEntry = require("queue.lib.steps.journal_entry")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local JournalPages = {}

local page_bytes = 512

-- Reads the last page of a job's journal, and returns the table that the functions below take as `journal`:
--   last         the text of the last page
--   full         the totals of the full pages: pages, steps, signals and bytes, and sent_bytes if they have sent records
--   text, pages  the whole text and the full pages, once JournalPages.text_of has read them
--   index        the parts of the index that were read, by number
--   changed      the full pages that JournalPages.save must write, by number
--   open_text    the open calls, if JournalPages.save must write them
function JournalPages.open(queue, id)
  local last, packed = unpack(redis.call("HMGET", queue.messages, Record.journal_field .. id, Record.pages_field .. id))
  local full = packed and cmsgpack.unpack(packed) or { pages = 0, steps = 0, signals = 0, bytes = 0 }
  local journal = { queue = queue, id = id, last = last or "", full = full, index = {}, changed = {} }
  if not packed and string.find(journal.last, JournalEntry.mark_section, 1, true) then -- rare
    journal.open_text, journal.last = JournalEntry.split_off_calls(last)
    full.is_marked = true
  end
  return journal
end

-- Returns whether the job has ever had several sleeps or waits open at once.
function JournalPages.has_concurrent_waits(journal)
  return journal.full.is_marked
end

-- Returns the text of the open and dropped calls, with their header, for a job with concurrent waits.
function JournalPages.open_text_of(journal)
  return journal.open_text or redis.call("HGET", journal.queue.messages, Record.page_field(journal.id, Record.open_page))
end

-- Replaces that text, and marks the job as having concurrent waits. JournalPages.save writes the change.
function JournalPages.replace_open_text(journal, text)
  journal.open_text, journal.full.is_marked = text, true
end

-- Returns the journal's whole text, which is read from Redis once. Entries that were added since then, or not yet saved, are
-- missing.
function JournalPages.text_of(journal)
  if not journal.text then
    local text, pages = Journal.read(journal.queue.messages, journal.id)
    journal.text, journal.pages = text or "", pages
  end
  return journal.text
end

-- Returns the part of the index that covers a step's name, and the short hash that marks the step in it. Each part is read once.
local function index_of(journal, name)
  local hash = redis.sha1hex(name)
  local number = 1 + tonumber(string.sub(hash, 1, 1), 16) % Record.index_pages
  if not journal.index[number] then
    local field = Record.page_field(journal.id, -number)
    journal.index[number] = { field = field, marks = redis.call("HGET", journal.queue.messages, field) or "" }
  end
  return journal.index[number], string.sub(hash, 2, 6) .. " "
end

-- Returns the entry of the named step, if any. It reads the full pages only if the index has the name's hash. With `section`, it
-- finds a sent record instead.
function JournalPages.find_step(journal, name, section)
  section = section or JournalEntry.step_section
  local entry = JournalEntry.find(journal.last, section, name)
  if entry or journal.full.pages == 0 then
    return entry
  end
  local part, mark = index_of(journal, name)
  local may_be_stored = string.find(part.marks, mark, 1, true)
  return may_be_stored and JournalEntry.find(JournalPages.text_of(journal), section, name)
end

-- Returns whether the named step is stored, and does not await another attempt.
function JournalPages.has_outcome(journal, name)
  local stored = JournalPages.find_step(journal, name)
  return stored and JournalEntry.state_of(stored) ~= "retrying"
end

-- Returns how many bytes of the journal do not count towards its size limit, apart from the sent records in its full pages.
-- `last` is its last page. Digests are free only up to that limit, so that the whole journal still fits into one import.
local function uncounted_bytes(journal, last)
  JournalPages.text_of(journal) -- reads the pages
  local text = table.concat(journal.pages) .. last
  local digest_bytes = math.min(JournalEntry.digest_bytes(text), Limits.journal_bytes_max)
  local mark_bytes = JournalEntry.bytes_in(text, JournalEntry.scope_section)
  return JournalEntry.run_time_bytes(text) + digest_bytes + mark_bytes + JournalEntry.bytes_in(last, JournalEntry.sent_section)
end

-- Appends entries of any section, or returns a refusal if the journal would be too large. JournalPages.save writes them.
function JournalPages.append_text(journal, text)
  local last = journal.last .. text
  local excess = journal.full.bytes - (journal.full.sent_bytes or 0) + #last - Limits.journal_bytes_max
  if excess > 0 then -- rare
    if excess > uncounted_bytes(journal, last) then
      return { JOURNAL_FULL, "bytes", Limits.journal_bytes_max }
    end
  end
  journal.last = last
end

-- Returns the length of all sent records.
function JournalPages.sent_bytes_of(journal)
  return (journal.full.sent_bytes or 0) + JournalEntry.bytes_in(journal.last, JournalEntry.sent_section)
end

-- Appends an entry that does not count towards the journal's limits. JournalPages.save writes it.
function JournalPages.append_uncounted(journal, entry)
  journal.last = journal.last .. entry
end

-- Adds steps or signals, or returns a refusal if they do not all fit. JournalPages.save writes them.
function JournalPages.add_entries(journal, section, entries)
  local unit, count_max = "steps", Limits.steps_max
  if section == JournalEntry.signal_section then
    unit, count_max = "signals", Limits.signals_max
  end
  local room = count_max - journal.full[unit] - #entries
  -- A page has fewer entries than bytes. So its entries need counting only if its length in bytes exceeds the room.
  if #journal.last > room then -- rare
    if #JournalEntry.entries_in(journal.last, section) > room then
      return { JOURNAL_FULL, unit, count_max }
    end
  end
  return JournalPages.append_text(journal, table.concat(entries))
end

-- Replaces a step's entry `stored` with `entry`, or removes the step if `entry` is empty. The caller must have added or found
-- `stored` through this `journal`, so that its page is loaded. JournalPages.save writes the change.
function JournalPages.replace_step(journal, stored, entry)
  local new_last = JournalEntry.with_entry_replaced(journal.last, stored, entry)
  if new_last then
    journal.last = new_last
    return
  end
  local full = journal.full
  for number, page in ipairs(journal.pages) do
    local new_page = JournalEntry.with_entry_replaced(page, stored, entry)
    if new_page then
      journal.pages[number] = new_page
      journal.changed[number] = new_page
      full.bytes = full.bytes + #entry - #stored
      if entry == "" then
        full.steps = full.steps - 1
      end
      return
    end
  end
end

-- Returns a page without its unfinished sleeps and waits, and appends their entries to `taken`.
local function without_open_steps(page, taken)
  if not JournalEntry.has_state(page, "sleeping") and not JournalEntry.has_state(page, "waiting") then
    return page
  end
  local kept = {}
  for _, entry in ipairs(JournalEntry.entries_in(page, JournalEntry.all_sections)) do
    local state = JournalEntry.state_of(entry)
    local is_open = state == "sleeping" or state == "waiting"
    table.insert(is_open and taken or kept, entry)
  end
  return table.concat(kept)
end

-- Takes the unfinished sleeps and waits out of the steps, and returns their text. This is called when a job first has concurrent
-- waits, which are stored separately. JournalPages.save writes the change.
function JournalPages.take_open_steps(journal)
  local full, taken = journal.full, {}
  JournalPages.text_of(journal) -- reads the pages
  for number, page in ipairs(journal.pages) do
    local rest = without_open_steps(page, taken)
    if rest ~= page then
      journal.pages[number], journal.changed[number] = rest, rest
      full.bytes = full.bytes + #rest - #page
    end
  end
  full.steps = full.steps - #taken
  journal.last = without_open_steps(journal.last, taken)
  journal.text = table.concat(journal.pages) .. journal.last
  return table.concat(taken)
end

-- Adds a step's entry, replacing its unfinished entry `stored` if there is one. With `concludes`, the step has its final outcome
-- and moves to the end of the journal. Returns a refusal if the entry does not fit.
function JournalPages.put_step(journal, stored, entry, concludes)
  if stored and not concludes then
    JournalPages.replace_step(journal, stored, entry)
    -- The new entry may be longer. Adding an empty list checks the limits.
    return JournalPages.add_entries(journal, JournalEntry.step_section, {})
  end
  if stored then
    JournalPages.replace_step(journal, stored, "")
  end
  return JournalPages.add_entries(journal, JournalEntry.step_section, { entry })
end

-- Returns the entry that the caller should add for a step's result. `stored` is the step's existing entry, if any. If that entry
-- awaits a retry, it is removed. Any other existing entry stays, and the function returns nil.
function JournalPages.result_entry(journal, stored, name, result, run_ms, is_nested)
  if not stored then
    return JournalEntry.build_step(name, "done", journal.queue.now_ms, run_ms, result, is_nested)
  elseif JournalEntry.state_of(stored) == "retrying" then -- rare
    JournalPages.replace_step(journal, stored, "")
    local value = JournalEntry.recovered_value(stored, result)
    return JournalEntry.build_step(name, "recovered", journal.queue.now_ms, run_ms, value, is_nested)
  end
end

-- Ends a sleep or a wait, and returns its new entry.
function JournalPages.set_step_state(journal, stored, state)
  local entry = JournalEntry.with_step_state(stored, (JournalEntry.parse(stored)), state)
  JournalPages.replace_step(journal, stored, entry)
  return entry
end

-- Moves the entries of the last page to full pages. A large entry gets a page of its own.
local function fill_pages(journal)
  local messages, id, full = journal.queue.messages, journal.id, journal.full
  local pages = {}
  local errors = ""
  for _, entry in ipairs(JournalEntry.entries_in(journal.last, JournalEntry.all_sections)) do
    local section = JournalEntry.section_of(entry)
    if section == JournalEntry.error_section then
      errors = errors .. entry
    elseif pages[1] and #pages[#pages] + #entry <= page_bytes then
      pages[#pages] = pages[#pages] .. entry
    else
      pages[#pages + 1] = entry
    end
    if section == JournalEntry.step_section or section == JournalEntry.sent_section then
      local part, mark = index_of(journal, (JournalEntry.parse(entry)))
      part.marks = part.marks .. mark
      part.is_changed = true
    end
    if section == JournalEntry.step_section then
      full.steps = full.steps + 1
    elseif section == JournalEntry.sent_section then
      full.sent_bytes = (full.sent_bytes or 0) + #entry
    elseif section == JournalEntry.signal_section then
      full.signals = full.signals + 1
    end
  end
  for _, part in pairs(journal.index) do
    if part.is_changed then
      redis.call("HSET", messages, part.field, part.marks)
    end
  end
  for _, page in ipairs(pages) do
    full.pages = full.pages + 1
    full.bytes = full.bytes + #page
    redis.call("HSET", messages, Record.page_field(id, full.pages), page)
  end
  -- This overwrites no errors, because only a journal without full pages has its errors in the last page.
  if errors ~= "" then
    redis.call("HSET", messages, Record.page_field(id, Record.errors_page), errors)
  end
  redis.call("HSET", messages, Record.pages_field .. id, cmsgpack.pack(full))
  journal.last = ""
end

function JournalPages.save(journal)
  local messages, id = journal.queue.messages, journal.id
  Queue.mark_jobs(journal.queue)
  for number, page in pairs(journal.changed) do
    redis.call("HSET", messages, Record.page_field(id, number), page, Record.pages_field .. id, cmsgpack.pack(journal.full))
  end
  local is_open_page_new = false
  if journal.open_text then
    is_open_page_new = redis.call("HSET", messages, Record.page_field(id, Record.open_page), journal.open_text) == 1
  end
  -- A new page of open calls also needs fill_pages, which stores the flag `full.is_marked` by which readers find that page.
  if is_open_page_new or #journal.last > page_bytes then -- rare
    fill_pages(journal)
  end
  redis.call("HSET", messages, Record.journal_field .. id, journal.last)
end

return JournalPages
