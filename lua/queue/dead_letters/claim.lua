--- queue.claim: claim dead letters in order to move them to another topic.
-- Promises: until the claim ends, no other caller can move the messages or make them ready. A dead letter that another topic
--   sent here can also be claimed while it is ready. It is then hidden from consumers until the claim ends.
-- KEYS: fence outcome queue
-- ARGV:
--   claim_ms: duration of the claim, ms
--   which: dead = dead letters of this topic; sent = those that another topic sent here; all = both
--   max: without ids, how many messages to claim, not counting jobs that cannot resume. A call claims at most 100 in all
--   offset=0: number of dead letters to skip when no ids are given
--   restart?: 1 = jobs will start over, so the reply leaves out their journals
--   id?+: id of a message, empty = take the first dead letters
-- Replies:
--   OK claimed_until:digits count more unexamined? letters[id:text delivered:bytes record:bytes reason:text traceback?:text
--     journal?:bytes unresumable?:text]: claimed_until is the end of the claim, ms since 1970.
--     count is the number of messages that the request's first call claimed. A retry may return fewer letters.
--     more = 1 if there are other dead letters, or 2 if there may be more among the ready messages.
--     unexamined counts the given ids that the call did not reach.
--     Letters are described in queue/lib/storage/record. reason is redrive for a message that was ready.
--     If `which` is dead, journal is the job's unchanged journal. Otherwise the call is a redrive: journal is the one with
--     which the job resumes, or unresumable says why it cannot (see queue/lib/jobs/redrive)
-- Complexity: O(n log m) with n = 1000 messages examined, or the ids, and m in the topic; see also queue/lib/storage/read_budget
-- Retry: safe with the same request id; a retry claims what is left of the same messages

-- Dead letters move to a dead-letter topic, and a redrive moves them back or onwards. The two topics may be in different
-- partitions, so a move takes three calls: queue.claim here, queue.move_in at the destination, and queue.end_claim here. A
-- claim is a time-limited lock on a message, stored in its reason field. It expires if the node dies during the move.
--
-- In a dead-letter topic, the letters that other topics have sent are ordinary ready messages.
local Idempotency = require("lib.idempotency")
local Claimable = require("queue.lib.jobs.claimable")
local ClaimOutcome = require("queue.lib.storage.claim_outcome")
local Due = require("queue.lib.storage.due")
local Flow = require("queue.lib.storage.flow")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local ReadyHead = require("queue.lib.storage.ready_head")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
local first_outcome, is_refused = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if is_refused then
  return first_outcome
end
local messages, now_ms = queue.messages, queue.now_ms
local request = { is_redrive = ARGV.which ~= "dead", only_sent = ARGV.which == "sent", restarts = ARGV.restart == "1" }
local no_more, more_dead, maybe_more_ready = 0, 1, 2 -- the values of `more`

-- Selects the letters for a request that is not a retry. Returns the selection (see queue/lib/jobs/claimable) and the value of
-- `more`.
local function select_letters()
  -- Ready messages are searched only if dead letters were sent to this topic.
  local may_have_ready = request.is_redrive and redis.call("HEXISTS", queue.flow, Flow.sent_here_field) == 1
  local has_ids = (ARGV[FIRST.id] or "") ~= ""
  if has_ids then
    local ids = { unpack(ARGV, FIRST.id, FIRST.id + Claimable.letters_max - 1) }
    return Claimable.among(queue, request, ids), may_have_ready and maybe_more_ready or no_more
  end
  local page = Claimable.first(queue, request, tonumber(ARGV.max), ARGV.offset, may_have_ready)
  if not page.has_more then
    return page, no_more
  end
  return page, may_have_ready and maybe_more_ready or more_dead
end

-- Builds the outcome, which is stored so that a retry of the request claims the same messages. The retry skips a message that was
-- published after first_claimed_at, because that is a new message with a reused id.
local function new_outcome(selection, more)
  local ids = {}
  for number, letter in ipairs(selection.letters) do
    ids[number] = letter.id
  end
  return { unexamined = selection.unexamined or 0, more = more, first_claimed_at = string.format("%.0f", now_ms), ids = ids }
end

-- Hides a ready message from consumers by delaying it. A message that was claimed before is already delayed. An id in the ready
-- list gets a tombstone, which makes consumers skip it.
local function delay_until(id, due_at)
  local is_delayed = redis.call("ZSCORE", queue.delayed, id)
  if not is_delayed then
    local was_urgent = redis.call("ZREM", queue.urgent, id) == 1
    if not was_urgent then
      Message.add_tombstone(queue, id)
    end
  end
  redis.call("ZADD", queue.delayed, due_at, id)
end

-- Choose the letters. A retry chooses among those of the first call, and replies with the counts of that call.
local selection, outcome
if first_outcome then
  outcome = ClaimOutcome.parse(first_outcome)
  request.own_claim_end = tonumber(outcome.claimed_until)
  request.first_claimed_at = tonumber(outcome.first_claimed_at)
  selection = Claimable.among(queue, request, outcome.ids)
else
  local more
  selection, more = select_letters()
  outcome = new_outcome(selection, more)
end
local letters = selection.letters

-- If the ready list was searched, drop the ids with tombstones that the search passed, so that the next search gets further.
if selection.ready_head then
  ReadyHead.drop_leaving(queue, selection.ready_head)
end

-- Write the claims.
local claimed_until = string.format("%.0f", now_ms + ARGV.claim_ms)
local has_ready = false
for number, letter in ipairs(letters) do
  if letter.is_ready then
    has_ready = true
    -- When the claim expires, each message is pushed onto the head of the queue. A fraction of a millisecond makes the first
    -- message due last, which restores the original order.
    delay_until(letter.id, claimed_until + (#letters - number) / Scores.due_positions_per_ms)
  end
  redis.call("HSET", messages, Record.reason_field .. letter.id, Record.with_claim(letter.reason, claimed_until))
end
if has_ready then
  Due.process_by(queue, now_ms + ARGV.claim_ms)
end
outcome.claimed_until = claimed_until
Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, ClaimOutcome.build(outcome))

-- Build the reply.
local reply = { OK, claimed_until, #outcome.ids, outcome.more, tonumber(outcome.unexamined) or 0 }
for _, letter in ipairs(letters) do
  local length = #reply
  reply[length + 1] = letter.id
  reply[length + 2] = letter.delivered or ""
  reply[length + 3] = letter.record
  reply[length + 4] = letter.reason
  reply[length + 5] = redis.call("HGET", messages, Record.traceback_field .. letter.id) or ""
  reply[length + 6] = letter.journal or ""
  reply[length + 7] = letter.unresumable or ""
end
return reply
