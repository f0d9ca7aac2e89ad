--- queue.search: read the searchable fields of a page of messages in any state. The node matches them against the search text.
-- Promises: changes nothing. A message that exists from the first page to the last is on at least one, whatever happens to its
--   state, if the same Redis process serves all pages.
-- KEYS: fence messages ready delayed inflight urgent expiring ordering_queue dead removed shared?
-- ARGV:
--   cursor: HSCAN cursor, 0 = from the beginning
--   after?: in the first step of HSCAN, only the ids that sort after this one are read
--   key?: an ordering key. Of a message that lacks it, only the id is returned, and the other fields are empty
-- Replies:
--   OK cursor:text after:text total messages[id:text record:bytes error:text reason:text retries:bytes]:
--     cursor and after are the arguments for the next page, or 0 and empty at the end. total counts all messages of the queue.
--     record is described in queue/lib/storage/record. retries has the journal entries of the steps that a delayed job will
--     retry
-- Complexity: O(1): about 200 fields (1,000 with a key), 50 messages that are read, or 256 KiB, and then the rest of one step
--   of HSCAN, which returns all of a hash in its compact encoding
-- Retry: read-only

-- The script scans the hash `messages`, which has every message whatever its state. A message that changes state between pages
-- is therefore not missed.
local Count = require("queue.lib.delivery.count")
local Journal = require("queue.lib.steps.journal")
local JournalEntry = require("queue.lib.steps.journal_entry")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local steps_max = ARGV.key == "" and 50 or 250
local reads_max, bytes_max = 50, 262144
-- The COUNT of each HSCAN. It is small because HSCAN also returns the values, and each may have 1 MiB.
local fields_per_step = "4"

-- Returns the entries of a job's journal, the stored record of its steps, for the steps that wait for a retry.
local function retries_in(journal)
  local retries = {}
  if JournalEntry.has_state(journal, "retrying") then
    for _, step in ipairs(JournalEntry.entries_in(journal, JournalEntry.step_section)) do
      if JournalEntry.state_of(step) == "retrying" then
        retries[#retries + 1] = step
      end
    end
  end
  return table.concat(retries)
end

local function count_messages()
  -- Tombstones count the ids that are still in the ready list although their messages were removed.
  local tombstones = redis.call("HGET", KEYS.removed, Queue.tombstone_total_field) or 0
  local total = redis.call("LLEN", KEYS.ready) - tombstones + Count.finished(KEYS.expiring)
  for _, set in ipairs({ KEYS.delayed, KEYS.inflight, KEYS.urgent, KEYS.ordering_queue, KEYS.dead }) do
    total = total + redis.call("ZCARD", set)
  end
  return total
end

-- Runs one HSCAN. Returns the next cursor, the ids that sort after `after`, their records by id, and the bytes that were read.
local function scan_step(cursor, after)
  local next_cursor, fields = unpack(redis.call("HSCAN", KEYS.messages, cursor, "COUNT", fields_per_step))
  local ids, records, bytes = {}, {}, 0
  for at = 1, #fields, 2 do
    local field, value = fields[at], fields[at + 1]
    bytes = bytes + #value
    if Record.is_record_field(field) and field > after then
      ids[#ids + 1] = field
      records[field] = value
    end
  end
  return next_cursor, ids, records, bytes
end

-- Returns the searchable fields of a message. The field `bytes` says how much was read in addition to its record.
local function read_message(id, record)
  local delivered, reason, has_journal =
    unpack(redis.call("HMGET", KEYS.messages, Record.delivery_field .. id, Record.reason_field .. id, Record.journal_field .. id))
  local is_delayed_job = has_journal and redis.call("ZSCORE", KEYS.delayed, id)
  local journal = is_delayed_job and Journal.read(KEYS.messages, id) or ""
  local payload = ""
  if KEYS.shared then
    payload = redis.call("HGET", KEYS.shared, id) or SharedPayloads.missing
  end
  return {
    id = id,
    record = record .. payload,
    error = delivered and Record.error_of(delivered) or "",
    reason = reason and Record.without_claim(reason) or "",
    retries = is_delayed_job and retries_in(journal) or "",
    bytes = #payload + #(delivered or "") + ReadBudget.journal_read_factor * #journal,
  }
end

local function is_wanted(record)
  return ARGV.key == "" or select(3, Record.attributes_of(record)) == ARGV.key
end

-- Returns the messages of a page, and the `cursor` and `after` of the next page.
local function read_page(cursor, after)
  local messages, reads, bytes = {}, 0, 0
  for _ = 1, steps_max do
    local next_cursor, ids, records, step_bytes = scan_step(cursor, after)
    bytes = bytes + step_bytes
    -- HSCAN returns a small hash all at once. A subscription's hash can be small although its payloads, which are in
    -- KEYS.shared, are large. That result is split between pages by id. No other result can be split, because repeating its
    -- cursor might return different fields.
    local is_whole_hash = cursor == "0" and next_cursor == "0"
    local can_split = is_whole_hash and KEYS.shared
    if can_split then
      table.sort(ids)
    end
    for _, id in ipairs(ids) do
      if is_wanted(records[id]) then
        local message = read_message(id, records[id])
        messages[#messages + 1] = message
        reads, bytes = reads + 1, bytes + message.bytes
      else
        messages[#messages + 1] = { id = id }
      end
      if can_split and bytes > bytes_max then
        return messages, cursor, id
      end
    end
    cursor, after = next_cursor, ""
    if cursor == "0" or reads >= reads_max or bytes > bytes_max then
      break
    end
  end
  return messages, cursor, after
end

local total = count_messages()
local messages, next_cursor, next_after = read_page(ARGV.cursor, ARGV.after)
local reply = { OK, next_cursor, next_after, total }
for _, message in ipairs(messages) do
  local length = #reply
  reply[length + 1] = message.id
  reply[length + 2] = message.record or ""
  reply[length + 3] = message.error or ""
  reply[length + 4] = message.reason or ""
  reply[length + 5] = message.retries or ""
end
return reply
