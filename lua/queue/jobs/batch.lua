--- queue.batch: open a batch of jobs, publish its members, and close it with a final message.
-- Promises: the call is atomic. The final message is stored at once, and becomes ready once, when every member has ended. A
--   message whose id is taken is not stored, and is not a member. An open batch expires open_ms after its last call. Calls with
--   a stem can be repeated: each position is handled once, and a closed batch does not change. A member counts only in the
--   batch that has its stem.
-- KEYS: fence outcome queue
-- ARGV:
--   name: id of the batch
--   is_new?: 1 = this call opens it, empty = it must be open
--   open_ms: how long it stays open from now, ms
--   batch: id, delay_ms and data of each message, packed
--   options?: as in queue.publish
--   closes?: 1 = the last message is the final message, and has headers; empty = the batch stays open
--   reserves?: 1 = reserve memory for the messages, as in queue.publish
--   stem?: for a batch with a chosen id, a random text that distinguishes it from earlier batches of that id
--   digest?: with a stem, an opaque text that the opening call stores for queue.find_batch
--   offset=0: with a stem, the position of this call's first message in the batch, from 0
-- Replies:
--   OK name:text total stored[]: the batch's id and its number of members so far. For each member in this call, stored is 1, or
--     0 if its id is taken, or -1 if an earlier call has handled its position
--   BATCH_UNKNOWN: there is no such batch, or it has another stem, or lacks positions before the offset
--   BATCH_CLOSED: the batch is closed
--   FIELD_INVALID field:text: field is topic if the topic has subscriptions, or then.id if the final message's id is taken
--   TOPIC_FULL (from queue/lib/publishing/store): refused: the messages would exceed the queue's max_length
-- Complexity: O(n log m) with n messages, at most 1001, and m messages of the topic

-- A batch is a set of jobs, its members, with a final message (`then` in the API) that runs when all of them have ended. One
-- call can open, fill and close a batch, or several calls can share that work.
--
-- If the user chooses the batch's id, the whole batch may be sent again, as when a step is retried. Such a batch has a stem,
-- and counts the positions that it has handled, so that it can skip the members that it already has.
local Idempotency = require("lib.idempotency")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Batches = require("queue.lib.jobs.batches")
local EarlyExpiry = require("queue.lib.publishing.early_expiry")
local MessageList = require("queue.lib.publishing.message_list")
local Options = require("queue.lib.publishing.options")
local Store = require("queue.lib.publishing.store")
local Due = require("queue.lib.storage.due")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local queue, early_reply = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if early_reply then
  return early_reply
end
local name, field = ARGV.name, Record.batch_field .. ARGV.name
local has_stem = ARGV.stem ~= ""
local found = Record.read_packed(queue.messages, field)
local exists, is_closed = found.total ~= nil, found.then_id ~= nil
-- The stem is checked even for a retry. The node derives the message ids in its response from the stem that it sent, so the
-- stored result of the first call would give wrong ids with another stem.
if has_stem and exists and found.stem ~= ARGV.stem then
  return { BATCH_UNKNOWN }
end
local first_outcome = Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if first_outcome then
  return first_outcome
end
local messages = cmsgpack.unpack(ARGV.batch)
local count = #messages / MessageList.stride
local closes = ARGV.closes == "1" and count > 0
local members = closes and count - 1 or count

-- Check the batch.
if queue.config.subscriptions then
  return { FIELD_INVALID, "topic" }
elseif found.parents then
  return { BATCH_CLOSED } -- the batch belongs to the children of a step (see queue/lib/steps/children)
elseif not exists and ARGV.is_new ~= "1" then
  return { BATCH_UNKNOWN }
elseif is_closed and not has_stem then
  return { BATCH_CLOSED }
end

-- Count the leading members of this call that earlier calls have already handled. That happens only with a stem.
local repeated = 0
if is_closed then
  repeated = members
elseif has_stem then
  repeated = math.min((found.positions or 0) - ARGV.offset, members)
end
if repeated < 0 then
  return { BATCH_UNKNOWN } -- positions before the offset are missing
end
local reply, total_at = { OK, name, found.total or 0 }, 3
local stored, id_taken, handled_before = 1, 0, -1 -- what the reply says of a member
for _ = 1, repeated do
  reply[#reply + 1] = handled_before
end
if is_closed then
  return reply
end

-- Check that the final message's id is free, and that the topic has room for the remaining messages.
local function id_of(number)
  return (MessageList.get(messages, repeated + number))
end
local function last_id()
  return (MessageList.get(messages, count))
end
if closes and Store.count_new(queue, 1, last_id, {}) == 0 then
  return { FIELD_INVALID, "then.id" }
end
if MessageList.has_delay(messages) then
  local too_late = EarlyExpiry.first_refusal({ queue }, messages, ARGV.options)
  if too_late then
    return too_late
  end
end
local present = {}
local refusal, excess = Store.admit(queue, count - repeated, id_of, present)
if refusal then
  return refusal
end

-- Make room. Dropping old messages may end members of this batch, so the batch is read again afterwards.
queue.reserves = ARGV.reserves == "1"
-- Register the topic in the partition's index of topics, if it is new.
Queue.index(queue)
Queue.mark_jobs(queue)
Store.drop_oldest(queue, excess)
local batch
if exists then
  batch = Record.read_packed(queue.messages, field)
elseif has_stem then
  batch = { total = 0, pending = 0, failed = 0, stem = ARGV.stem, digest = ARGV.digest, positions = 0 }
else
  batch = { total = 0, pending = 0, failed = 0 }
end

-- Store the members.
local options = Options.decode(ARGV.options)
for number = repeated + 1, members do
  local id, delay_ms, data = MessageList.get(messages, number)
  local own_options = Options.named(options[number])
  own_options.batch, own_options.stem = name, batch.stem
  local is_stored = not present[id] and Store.message(queue, id, delay_ms, data, own_options, number) == 1
  if is_stored then
    batch.total, batch.pending = batch.total + 1, batch.pending + 1
  end
  reply[#reply + 1] = is_stored and stored or id_taken
end
reply[total_at] = batch.total
if has_stem then
  batch.positions = batch.positions + members - repeated
end

-- Close the batch, or keep it open.
if closes then
  local then_id, _, data = MessageList.get(messages, count)
  -- The final message waits in `ordering_queue`, with the batch's field as its ordering key, until no member is pending.
  local waiting_member = Record.ordering_member(field, 0, then_id)
  Store.message(queue, then_id, "0", data, Options.named(options[count]), count, true)
  redis.call("ZADD", queue.ordering_queue, 0, waiting_member)
  redis.call("HSET", queue.messages, Record.member_field .. then_id, waiting_member)
  redis.call("ZREM", queue.expiring, field)
  batch.then_id = then_id
else
  local expires_at = queue.now_ms + ARGV.open_ms
  redis.call("ZADD", queue.expiring, expires_at, field)
  Due.process_by(queue, expires_at)
end
Batches.save(queue, name, batch)
WaitingConsumers.wake(queue)
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
