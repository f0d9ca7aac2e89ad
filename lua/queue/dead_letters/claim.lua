--- queue.claim: claim dead letters in order to move them to another topic.
-- Promises: while the claim runs, no other caller can move the messages or make them ready. A dead letter that another topic
--   sent here can be claimed even while it is ready: then no consumer gets it during the claim, as if it were delayed, and it
--   is ready again when the claim ends.
-- KEYS: fence outcome queue
-- ARGV:
--   claim_ms: how long the claim runs, ms
--   which: dead = dead letters of this topic; sent = those that another topic sent here; all = both
--   max: maximum number of messages, at most 100; jobs that cannot resume count only towards the 100
--   offset=0: the number of dead letters to pass over when no ids are given
--   restart?: 1 = the reply has no journals, empty = it has them
--   id?+: of a message, empty = the first ones
-- Replies:
--   OK claimed_until:digits count more unexamined? letters[id:text delivered:bytes record:bytes reason:text traceback?:text
--     journal?:bytes unresumable?:text child_topics?:text]:
--     end of the claim in ms since 1970; count = number of messages that this request has
--     claimed, including its earlier calls; more = 1 when there are other dead letters, 2 when there may be more among the ready
--     messages; unexamined = number of given ids that the call did not reach; delivered and journal are described in
--     queue/lib/storage/record; reason = redrive for a message that was ready. Unless `which` is dead, journal is the one with
--     which the job resumes, and unresumable says why it cannot (see queue/lib/jobs/redrive); child_topics as in queue.kick
-- Complexity: O(n log m) with n = 1000 messages examined, or the ids, and m in the topic; see also queue/lib/storage/read_budget
-- Retry: safe with the same request id; a retry claims what is left of the same messages
local Idempotency = require("lib.idempotency")
local Job = require("queue.lib.jobs.job")
local Redrive = require("queue.lib.jobs.redrive")
local Journal = require("queue.lib.steps.journal")
local Due = require("queue.lib.storage.due")
local Flow = require("queue.lib.storage.flow")
local Headers = require("queue.lib.storage.headers")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")
local SharedPayloads = require("queue.lib.storage.shared_payloads")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local first_outcome, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if is_refused then
  return first_outcome
end
local messages, now_ms = queue.messages, queue.now_ms
local is_redrive = ARGV.which ~= "dead" -- otherwise the letters move to the dead-letter topic
local takes_own_letters = ARGV.which ~= "sent"
local letters_max, examined_max = 100, 1000
local no_more, more_dead, maybe_more_ready = 0, 1, 2 -- the values of `more`
-- The outcome is not a reply, but a list with these values. Layout 4 has the code in place of `unexamined`.
local unexamined_at, more_at, claimed_to_at, first_claim_at, ids_at = 1, 2, 3, 4, 5
local claimed_to = string.format("%.0f", now_ms + ARGV.claim_ms)
-- A retry recognizes the messages that it has claimed by the end of their claim.
local own_claim_ends_at, first_claimed_at = nil, math.huge
if first_outcome then
  own_claim_ends_at = tonumber(first_outcome[claimed_to_at])
  first_claimed_at = tonumber(first_outcome[first_claim_at]) or math.huge
end

-- Returns the journal with which a job runs after a redrive, why it cannot resume, and the topics of its old children.
local function plan_redrive(id, journal)
  local job = JobRecord.read(messages, id)
  local restarts, child_topics = ARGV.restart == "1", {}
  if restarts then
    Redrive.add_child_topics(queue, job, journal, child_topics)
  end
  local new_journal, unresumable = Redrive.journal_after(queue, job, journal, restarts)
  return new_journal, unresumable, table.concat(child_topics, "\0")
end

-- Returns a message as a letter for the reply, or nil if this request may not claim it. `is_ready`: also true for a message that
-- was ready before it was claimed.
local function claimable_letter(id, is_ready)
  local delivered, reason = unpack(redis.call("HMGET", messages, Record.delivery_field .. id, Record.reason_field .. id))
  local claim_ends_at = Record.claimed_until(reason)
  local may_be_moving = is_redrive and not is_ready
  local is_taken = claim_ends_at > now_ms or (may_be_moving and Message.is_being_moved(queue, reason))
  if is_taken and claim_ends_at ~= own_claim_ends_at then
    return
  end
  local record = ReadBudget.read_record(queue, id)
  if record == "" or Record.published_ms(record) > first_claimed_at then
    return -- gone, or published since under the same id
  end
  local is_selected = (takes_own_letters and not is_ready) or Headers.was_sent_here(record)
  if not is_selected then
    return
  end
  local payload, journal = "", ""
  if queue.shared then
    payload = ReadBudget.count_read(queue, redis.call("HGET", queue.shared, id) or SharedPayloads.missing)
  end
  local unresumable, child_topics
  if queue.config.has_jobs then
    journal = ReadBudget.count_read(queue, (Journal.read(messages, id)))
    if is_redrive then
      journal, unresumable, child_topics = plan_redrive(id, journal)
    end
  end
  return {
    id = id,
    delivered = delivered,
    record = record .. payload,
    reason = is_ready and "redrive" or Record.without_claim(reason),
    is_ready = is_ready,
    journal = journal,
    unresumable = unresumable,
    child_topics = child_topics,
  }
end

-- Adds the claimable ones of these messages to `page`, until that is full. Returns whether it has examined all of them.
local function fill_page(page, ids, is_ready)
  local letters = page.letters
  for _, id in ipairs(ids) do
    if page.wanted <= 0 or #letters >= letters_max or not ReadBudget.has_room(queue) then
      return false
    end
    local letter = claimable_letter(id, is_ready)
    if letter then
      letters[#letters + 1] = letter
      if not letter.unresumable then
        page.wanted = page.wanted - 1
      end
    end
  end
  return true
end

-- Returns the ids of the first ready messages. Ids of removed messages leave the list, so that the next call reaches the messages
-- behind them. A claimed message that stands behind another message keeps its place.
local function first_ready_ids()
  local ids = redis.call("LRANGE", queue.ready, 0, examined_max - 1)
  local present, staying, leaving = {}, {}, {}
  local is_removed = Message.tombstone_reader(queue.removed)
  for _, id in ipairs(ids) do
    if not is_removed(id) then
      present[#present + 1] = id
      staying[#staying + 1] = id
    elseif #staying > 0 and redis.call("HEXISTS", messages, id) == 1 then
      staying[#staying + 1] = id
    else
      leaving[#leaving + 1] = id
    end
  end
  if #leaving == 0 then
    return present
  end
  -- Pop the whole page, and push back the ids that stay, the last one first.
  redis.call("LPOP", queue.ready, #ids)
  for at = #staying, 1, -1 do
    redis.call("LPUSH", queue.ready, staying[at])
  end
  for _, id in ipairs(leaving) do
    Message.consume_tombstone(queue, id)
  end
  return present
end

-- Returns the first claimable letters, dead ones before ready ones, and whether it has examined all messages.
local function first_letters(may_have_ready)
  local page = { letters = {}, wanted = tonumber(ARGV.max) }
  local is_complete = fill_page(page, redis.call("ZRANGE", queue.dead, ARGV.offset, ARGV.offset + examined_max - 1), false)
  if is_complete and may_have_ready then
    local longest_length = math.max(redis.call("LLEN", queue.ready), redis.call("ZCARD", queue.urgent))
    is_complete = fill_page(page, redis.call("ZRANGE", queue.urgent, 0, examined_max - 1), true)
      and fill_page(page, first_ready_ids(), true)
      and longest_length <= examined_max
  end
  return page.letters, is_complete
end

local function is_ready_or_claimed(id)
  if redis.call("ZSCORE", queue.delayed, id) then
    return redis.call("HEXISTS", messages, Record.reason_field .. id) == 1
  end
  local is_elsewhere = redis.call("ZSCORE", queue.inflight, id) or Job.is_finished(messages, id)
  return not is_elsewhere and redis.call("HEXISTS", messages, Record.place_field .. id) == 0
end

-- Returns the claimable letters among these messages, and how many of the ids it did not reach.
local function named_letters(ids)
  local letters = {}
  for number, id in ipairs(ids) do
    if not ReadBudget.has_room(queue) then
      return letters, #ids - number + 1
    end
    if redis.call("ZSCORE", queue.dead, id) then
      letters[#letters + 1] = claimable_letter(id, false)
    elseif is_redrive and is_ready_or_claimed(id) then
      letters[#letters + 1] = claimable_letter(id, true)
    end
  end
  return letters, 0
end

-- Choose the letters. A retry keeps the outcome of the first call, and replies with its counts.
local letters, outcome
if first_outcome then
  letters = named_letters({ unpack(first_outcome, ids_at) })
  outcome = first_outcome
  outcome[claimed_to_at] = claimed_to
else
  -- Ready messages are searched only if dead letters were sent to this topic.
  local may_have_ready = is_redrive and redis.call("HEXISTS", queue.flow, Flow.sent_here_field) == 1
  local has_ids = (ARGV[FIRST.id] or "") ~= ""
  local more, unexamined = no_more, 0
  if has_ids then
    letters, unexamined = named_letters({ unpack(ARGV, FIRST.id, FIRST.id + letters_max - 1) })
    more = may_have_ready and maybe_more_ready or no_more
  else
    local is_complete
    letters, is_complete = first_letters(may_have_ready)
    if not is_complete then
      more = may_have_ready and maybe_more_ready or more_dead
    end
  end
  outcome = { unexamined, more, claimed_to, string.format("%.0f", now_ms) }
  for _, letter in ipairs(letters) do
    outcome[#outcome + 1] = letter.id
  end
end

-- Build the reply.
local count = #outcome - ids_at + 1
local reply = { OK, claimed_to, count, outcome[more_at], tonumber(outcome[unexamined_at]) or 0 }
for _, letter in ipairs(letters) do
  reply[#reply + 1] = letter.id
  reply[#reply + 1] = letter.delivered or ""
  reply[#reply + 1] = letter.record
  reply[#reply + 1] = letter.reason
  reply[#reply + 1] = redis.call("HGET", messages, Record.traceback_field .. letter.id) or ""
  reply[#reply + 1] = letter.journal or ""
  reply[#reply + 1] = letter.unresumable or ""
  reply[#reply + 1] = letter.child_topics or ""
end

-- Write the claims.
local has_ready = false
for place, letter in ipairs(letters) do
  if letter.is_ready then
    has_ready = true
    local is_delayed = redis.call("ZSCORE", queue.delayed, letter.id)
    if not is_delayed then
      local was_urgent = redis.call("ZREM", queue.urgent, letter.id) == 1
      if not was_urgent then
        Message.add_tombstone(queue, letter.id)
      end
    end
    -- The first message goes back last, so that it is at the head again.
    redis.call("ZADD", queue.delayed, claimed_to + (#letters - place) / Scores.due_positions_per_ms, letter.id)
  end
  redis.call("HSET", messages, Record.reason_field .. letter.id, Record.with_claim(letter.reason, claimed_to))
end
if has_ready then
  Due.wake_owner_by(queue, now_ms + ARGV.claim_ms)
end
Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, outcome)
return reply
