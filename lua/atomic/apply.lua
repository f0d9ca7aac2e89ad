--- atomic.apply: check locks, acknowledge and publish messages, and write and remove cache values in one step.
-- Promises: either all operations are done or none. All checks of all operations run before the first write. If a check fails,
--   the reply names the first operation that cannot be done, and nothing has changed.
-- KEYS: fence versions tokens due sessions outcome? part+
--   part: keys of the operations, in order: 3 for a lock (lock, readers, reader_holds); 13 for a topic (messages to flow, as
--     in the group queue); 1 for a cache key, and if it gets a value also the key of the names of keys and one key for
--     each tag
-- ARGV:
--   proven=0: generation in whose quarantine the holds may be checked (see is_proven in lib/tokens)
--   reserves?: as in queue.publish
--   operation+: in the form that parse_operation reads; no message and no cache key appears twice
--   payload+: of a message or a cache value, or the result of an ack, opaque bytes; empty for other operations
-- Replies:
--   OK results[]: one number for each operation: 1 for check and ack; 1 for publish, or 0 if the topic already has a message
--     with this id; the new version for put; the sum for increment; 1 for invalidate, or 0 if there was no value
--   LOCK_LOST index: no current hold has this token (and owner); index counts operations from 0
--   LOCK_IS_SHARED index mode:text: the lock is held in this mode, in which a hold cannot be found by its token alone
--   LOCK_QUARANTINE index left_ms: Redis lost data, and the token is older than the loss and not proven
--   RECEIPT_EXPIRED index: the visibility timeout passed, or the delivery was requeued
--   RECEIPT_SUPERSEDED index: the message was delivered again, or Redis lost data
--   ALREADY_ACKED index: there is no such message
--   TOPIC_SUBSCRIBED index: the topic has subscriptions; an atomic group cannot publish to such a topic
--   TOPIC_FULL index length: the topic has this many messages and no room for the new ones, even after the acknowledgements of
--     this group
--   BATCH_TOO_LARGE index limit: the group publishes more messages to the topic than its max_length
--   TOPIC_PAUSED index: publishing to the topic is paused
--   VERSION_MISMATCH index version:digits: the key has this version, 0 = it does not exist
--   VALUE_NOT_INTEGER index: the value is not an integer, or the sum has more than 53 bits
-- Complexity: O(n log m) with n operations, at most 16, on sets of m; wakes at most 1000 consumers of each topic
local AddToInteger = require("cache.lib.add_to_integer")
local Entry = require("cache.lib.entry")
local KeyIndex = require("cache.lib.key_index")
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")
local Idempotency = require("lib.idempotency")
local Memory = require("lib.memory")
local TimeBound = require("lib.time_bound")
local Tokens = require("lib.tokens")
local Hold = require("lock.lib.hold")
local Ending = require("queue.lib.delivery.ending")
local Receipt = require("queue.lib.delivery.receipt")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local Store = require("queue.lib.publishing.store")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local found = redis.call("MGET", KEYS.fence, KEYS.versions)
local installed, counter = found[1], found[2]
local early_reply = Fence.refusal(installed, ARGV.fence) or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local now_ms, current = Clock.now_ms(), Receipt.generation_of(ARGV.fence)

-- An operation as text; `part` is the index in KEYS of the operation's first key:
--   check <part> <token> <owner>                      owner: empty = any owner
--   ack <part> <delivery> <generation> <id>
--   publish <part> <delay_ms> <priority> <ttl_ms> <key_bytes> <headers_bytes> <key><headers><id>
--   job <part> <keep_ms> ...                          a publish with keep_finished_ms; the rest as above
--   put <part> <ttl_ms> <if_version> <tags> <name>    if_version: as in cache.put; tags: how many; name: of the key
--   increment <part> <ttl_ms> <by> <tags> <name>      as in cache.increment
--   invalidate <part>
-- Each form is a pattern for the text after <part>, and the names of its captures.
local forms = {
  check = { "^(%d+) (.*)$", "token", "owner" },
  ack = { "^(%S+) (%d+) (.*)$", "delivery", "generation", "id" },
  publish = {
    "^(%-?%d+) (%d) (%d+) (%d+) (%d+) (.*)$",
    "delay_ms", "priority", "ttl_ms", "key_bytes", "headers_bytes", "tail",
  },
  put = { "^(%d+) (%d*) (%d+) (.*)$", "ttl_ms", "if_version", "tags", "name" },
  increment = { "^(%d+) (%-?%d+) (%d+) (.*)$", "ttl_ms", "by", "tags", "name" },
  invalidate = { "^" },
}

local function parse_operation(text, payload)
  local action, part, rest = string.match(text, "^(%l+) (%d+) ?(.*)$")
  local keep_ms
  if action == "job" then
    action, keep_ms, rest = "publish", string.match(rest, "^(%d+) (.*)$")
  end
  local operation, form = { action = action, part = tonumber(part), payload = payload }, forms[action]
  local values = { string.match(rest, form[1]) }
  for at = 2, #form do
    operation[form[at]] = values[at - 1]
  end
  operation.ttl_ms = tonumber(operation.ttl_ms)
  if action == "publish" then
    local key_ends_at = tonumber(operation.key_bytes)
    local headers_end_at = key_ends_at + operation.headers_bytes
    local key, headers = string.sub(operation.tail, 1, key_ends_at), string.sub(operation.tail, key_ends_at + 1, headers_end_at)
    operation.id = string.sub(operation.tail, headers_end_at + 1)
    operation.has_options = operation.priority ~= "0" or operation.ttl_ms > 0 or headers_end_at > 0 or keep_ms
    operation.options = {
      priority = tonumber(operation.priority), ttl_ms = operation.ttl_ms, key = key, headers = headers, keep_ms = tonumber(keep_ms),
    }
  end
  return operation
end

-- Queues by the index of their first key, in the order of the list, with the messages that are taken out of each and those that
-- are added.
local operations, groups, in_order = {}, {}, {}
local function group_of(operation)
  local group = groups[operation.part]
  if not group then
    local queue = Queue.at(KEYS, operation.part, KEYS.due, KEYS.sessions, nil, now_ms)
    queue.reserves = ARGV.reserves == "1"
    group = { queue = queue, acks = {}, publishes = {}, present = {} }
    groups[operation.part] = group
    in_order[#in_order + 1] = group
  end
  return group
end

-- A call may leave out latest_ms, as those of releases up to 0.10.0 do. Then the pairs begin one position earlier.
local has_bound = (#ARGV - FIRST.operation) % 2 == 1
for at = has_bound and FIRST.operation or FIRST.operation - 1, #ARGV, 2 do
  local operation = parse_operation(ARGV[at], ARGV[at + 1])
  operations[#operations + 1] = operation
  if operation.action == "ack" then
    table.insert(group_of(operation).acks, operation)
  elseif operation.action == "publish" then
    table.insert(group_of(operation).publishes, operation)
  end
end

-- Without an owner, only an exclusive hold is found: a search through all holders of a shared lock would take too long.
local function check_hold(lock, owner, token)
  local refusal = not Tokens.is_proven(ARGV.proven, ARGV.fence) and Tokens.refuse_unproven(token, ARGV.fence, KEYS.tokens)
  if refusal then
    return refusal
  end
  if owner == "" then
    local hold = redis.call("GET", lock.hold)
    if not hold then
      return { LOCK_LOST }
    end
    local mode, _, _, holder = Hold.parse(hold)
    if mode ~= "exclusive" then
      return { LOCK_IS_SHARED, mode }
    end
    owner = holder
  end
  local own = Hold.find(lock, owner)
  if not own or own.token ~= token then
    return { LOCK_LOST }
  end
end

-- The refusal if an operation cannot be done, else nothing.
local checks = {}

function checks.check(operation)
  local part = operation.part
  local lock = { hold = KEYS[part], readers = KEYS[part + 1], reader_holds = KEYS[part + 2] }
  return check_hold(lock, operation.owner, operation.token)
end

function checks.ack(operation)
  local queue = group_of(operation).queue
  local code, delivered = Receipt.look_up(queue, operation.id, operation.delivery, operation.generation, current)
  operation.delivered = delivered
  return code ~= OK and { code } or nil
end

-- Runs once for each topic: checks that it has room for all messages that the group publishes to it, less those that the group
-- takes out.
function checks.publish(operation)
  local group = group_of(operation)
  if group.excess then
    return
  end
  if group.queue.config.subscriptions then
    return { TOPIC_SUBSCRIBED }
  end
  local refusal, excess = Store.admit(group.queue, #group.publishes, function(number)
    return group.publishes[number].id
  end, group.present, #group.acks)
  group.excess = excess
  return refusal
end

function checks.put(operation)
  local against = Entry.version_against(KEYS[operation.part], operation.if_version)
  operation.stored, operation.kept_ms = Entry.value_prefix .. operation.payload, operation.ttl_ms
  return against and { VERSION_MISMATCH, against } or nil
end

function checks.increment(operation)
  local entry = KEYS[operation.part]
  operation.stored, operation.kept_ms, operation.sum =
    AddToInteger.add(entry, redis.call("GET", entry), operation.by, operation.ttl_ms, now_ms)
  return not operation.stored and { VALUE_NOT_INTEGER } or nil
end

local counts_versions = false
for number, operation in ipairs(operations) do
  local late = has_bound and operation.action == "check" and TimeBound.refusal(ARGV.latest_ms)
  if late then
    return late
  end
  local check = checks[operation.action]
  local refusal = check and check(operation)
  if refusal then
    table.insert(refusal, 2, number - 1) -- the index follows the code
    return refusal
  end
  counts_versions = counts_versions or operation.stored or operation.action == "invalidate"
end
if counts_versions and CounterLoss.is_lost(counter, ARGV.fence) then
  return { FENCE_MISSING }
end
if #in_order == 0 and not counts_versions then
  Memory.ignore_maxmemory(KEYS.fence) -- a group of lock checks stores only its outcome
end

for number, group in ipairs(in_order) do
  local queue = group.queue
  -- All queues of a call share one read budget.
  queue.bytes_read = number > 1 and in_order[number - 1].queue.bytes_read or 0
  for _, operation in ipairs(group.acks) do
    local _, _, key = Record.attributes_of_delivery(operation.delivered)
    redis.call("ZREM", queue.inflight, operation.id)
    Ending.end_message(queue, operation.id, "done", key, operation.payload)
  end
  if #group.publishes > 0 then
    Queue.list(queue)
  end
  for _, operation in ipairs(group.publishes) do
    if operation.has_options then
      Queue.mark_special(queue)
    end
  end
  Store.drop_oldest(queue, group.excess or 0)
  for at, operation in ipairs(group.publishes) do
    local id = operation.id
    operation.result = group.present[id] and 0
      or Store.message(queue, id, operation.delay_ms, operation.payload, operation.options, at)
  end
  WaitingConsumers.wake(queue)
end

local function store_value(operation)
  local entry, names, first_tag_at = KEYS[operation.part], KEYS[operation.part + 1], operation.part + 2
  KeyIndex.keep_name(counter, names, entry)
  local version, numeral = Entry.next_version(KEYS.versions)
  Entry.write(entry, numeral, numeral .. operation.stored, operation.kept_ms, ARGV.channel)
  for at = first_tag_at, first_tag_at + operation.tags - 1 do
    Entry.give_tag(KEYS[at], operation.name, numeral, operation.kept_ms)
  end
  return tonumber(operation.sum) or version
end

local reply = { OK }
for number, operation in ipairs(operations) do
  if operation.stored then
    operation.result = store_value(operation)
  elseif operation.action == "invalidate" then
    operation.result = Entry.remove(KEYS[operation.part], KEYS.versions, ARGV.channel)
  end
  reply[number + 1] = operation.result or 1
end
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
