-- Selects the dead letters that queue.claim may claim. This module writes nothing.
--
-- A node claims dead letters before it moves them to another topic, so that no other caller moves them meanwhile. In a
-- dead-letter topic they arrive as ready messages, so a redrive searches those too.
--
-- A `request` has these fields:
--   is_redrive        true for a redrive, and false for a move to the dead-letter topic
--   only_sent         whether to select only dead letters that another topic sent here
--   restarts          whether jobs start from the beginning, without their journals
--   first_claimed_at  in a retry, the time of the first call
--   own_claim_end     in a retry, the end of the request's earlier claim, by which it recognizes its own messages
--
-- A `letter` is a table with one message's values for the reply of queue.claim, except the traceback. It has `is_ready` if the
-- message is claimed from among the ready messages.
local Job = require("queue.lib.jobs.job")
local Redrive = require("queue.lib.jobs.redrive")
local Journal = require("queue.lib.steps.journal")
local Headers = require("queue.lib.storage.headers")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")
local ReadBudget = require("queue.lib.storage.read_budget")
local ReadyHead = require("queue.lib.storage.ready_head")
local Record = require("queue.lib.storage.record")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local Claimable = {}

Claimable.letters_max = 100
local examined_max = 1000

-- Returns a message's record, or nil if the message is gone or its id was published again since the request's first call.
local function original_record(queue, request, id)
  local record = ReadBudget.read_record(queue, id)
  if record ~= "" and Record.published_ms(record) <= (request.first_claimed_at or math.huge) then
    return record
  end
end

-- Adds the shared payload and the journal to a letter, and returns the letter.
local function complete_letter(queue, request, letter)
  if queue.shared then
    local payload = redis.call("HGET", queue.shared, letter.id) or SharedPayloads.missing
    letter.record = letter.record .. ReadBudget.count_read(queue, payload)
  end
  if queue.config.has_jobs then
    letter.journal = ReadBudget.count_read(queue, (Journal.read(queue.messages, letter.id)))
    if request.is_redrive then
      local job = JobRecord.read(queue.messages, letter.id)
      letter.journal, letter.unresumable = Redrive.journal_after(queue, job, letter.journal, request.restarts)
    end
  end
  return letter
end

-- Returns the letter for a message in the sorted set `dead`, or nil if the request may not claim it.
local function dead_letter(queue, request, id)
  local delivered, reason = unpack(redis.call("HMGET", queue.messages, Record.delivery_field .. id, Record.reason_field .. id))
  local claim_end = Record.claimed_until(reason)
  local is_taken = claim_end > queue.now_ms or (request.is_redrive and Message.is_being_moved(queue, reason))
  if is_taken and claim_end ~= request.own_claim_end then
    return nil
  end
  local record = original_record(queue, request, id)
  if not record or (request.only_sent and not Headers.was_sent_here(record)) then
    return nil
  end
  return complete_letter(queue, request, { id = id, delivered = delivered, record = record, reason = Record.without_claim(reason) })
end

-- Returns the letter for a message that is ready, or was ready before it was claimed. Returns nil if the request may not claim
-- it.
local function ready_letter(queue, request, id)
  local delivered, reason = unpack(redis.call("HMGET", queue.messages, Record.delivery_field .. id, Record.reason_field .. id))
  local claim_end = Record.claimed_until(reason)
  if claim_end > queue.now_ms and claim_end ~= request.own_claim_end then
    return nil
  end
  local record = original_record(queue, request, id)
  if not record or not Headers.was_sent_here(record) then
    return nil
  end
  return complete_letter(queue, request, { id = id, delivered = delivered, record = record, reason = "redrive", is_ready = true })
end

local function is_ready_or_claimed(queue, id)
  if redis.call("ZSCORE", queue.delayed, id) then
    return redis.call("HEXISTS", queue.messages, Record.reason_field .. id) == 1
  end
  local is_elsewhere = redis.call("ZSCORE", queue.inflight, id) or Job.is_finished(queue.messages, id)
  return not is_elsewhere and redis.call("HEXISTS", queue.messages, Record.member_field .. id) == 0
end

-- Selects among the given ids. Returns a table with the `letters`, and the number of ids left `unexamined` when the read budget
-- ran out.
function Claimable.among(queue, request, ids)
  local letters = {}
  for number, id in ipairs(ids) do
    if not ReadBudget.has_room(queue) then
      return { letters = letters, unexamined = #ids - number + 1 }
    end
    if redis.call("ZSCORE", queue.dead, id) then
      letters[#letters + 1] = dead_letter(queue, request, id)
    elseif request.is_redrive and is_ready_or_claimed(queue, id) then
      letters[#letters + 1] = ready_letter(queue, request, id)
    end
  end
  return { letters = letters, unexamined = 0 }
end

-- Adds the claimable messages among `ids` to `page.letters`. Sets `page.has_more` if it stops before the last id.
local function fill_page(queue, request, page, ids, letter_of)
  local letters = page.letters
  for _, id in ipairs(ids) do
    if page.wanted <= 0 or #letters >= Claimable.letters_max or not ReadBudget.has_room(queue) then
      page.has_more = true
      return
    end
    local letter = letter_of(queue, request, id)
    if letter then
      letters[#letters + 1] = letter
      if not letter.unresumable then
        page.wanted = page.wanted - 1
      end
    end
  end
end

-- Selects the first `wanted` letters. It searches `dead` from `offset` on and then, with `searches_ready`, the ready messages.
-- Returns a table with the `letters`, and `has_more` if messages were left unexamined. If it reached the list `ready`, the table
-- also has `ready_head` (see queue/lib/storage/ready_head).
function Claimable.first(queue, request, wanted, offset, searches_ready)
  local page = { letters = {}, wanted = wanted, has_more = false }
  fill_page(queue, request, page, redis.call("ZRANGE", queue.dead, offset, offset + examined_max - 1), dead_letter)
  if page.has_more or not searches_ready then
    return page
  end
  local longest_length = math.max(redis.call("LLEN", queue.ready), redis.call("ZCARD", queue.urgent))
  fill_page(queue, request, page, redis.call("ZRANGE", queue.urgent, 0, examined_max - 1), ready_letter)
  if page.has_more then
    return page
  end
  page.ready_head = ReadyHead.read(queue, examined_max)
  fill_page(queue, request, page, page.ready_head.present, ready_letter)
  page.has_more = page.has_more or longest_length > examined_max
  return page
end

return Claimable
