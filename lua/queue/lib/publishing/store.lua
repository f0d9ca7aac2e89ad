-- Stores published messages, and enforces the queue's max_length.
--
-- In general, a script checks for room with Store.admit, makes room with Store.drop_oldest, and calls Store.message for each
-- message. Store.plainly is a fast path that stores many messages at once in a queue without settings.
-- Replies:
--   TOPIC_PAUSED: publishing is paused
--   TOPIC_FULL length: the topic or a subscription has this many messages and is full
--   BATCH_TOO_LARGE limit: so many messages never fit: one request can publish at most `limit`
local Limits = require("limits")
local Ending = require("queue.lib.delivery.ending")
local Chain = require("queue.lib.jobs.chain")
local Due = require("queue.lib.storage.due")
local Flow = require("queue.lib.storage.flow")
local JobRecord = require("queue.lib.storage.job_record")
local MemoryReserve = require("queue.lib.storage.memory_reserve")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")
local SeenTasks = require("queue.lib.storage.seen_tasks")

local Store = {}

-- Bounds the work of overflow = drop_oldest. A publish drops at most this many messages more than it stores, and skips at most
-- this many ids. It also stops when its read budget is spent. The queue then exceeds max_length until later publishes drop more.
local extra_drops_max = 100

-- In a flat list of messages, the data comes this many positions after the id.
local data_offset = 2
-- The number of ids in one command. A lookup takes few, because it also reads the payloads of existing messages. A write is
-- limited to 1000 arguments.
local ids_per_lookup, ids_per_write = 25, 500

-- Stores messages that have no attributes or delay, with few commands for all of them. Returns false, and stores nothing, if an
-- id already exists or occurs twice.
--
-- In `list`, the id, delay_ms and data of a message begin at `first`, `first + step`, and so on. With `reserves`, messages that
-- join a backlog reserve memory (see queue/lib/storage/memory_reserve).
function Store.plainly(messages, ready, now_ms, list, first, step, reserves)
  local record_prefix = Record.plain(now_ms, "")
  local ids, records, is_seen = {}, {}, {}
  for at = first, #list, step do
    local id, count = list[at], #ids + 1
    if is_seen[id] then
      return false
    end
    is_seen[id] = true
    ids[count] = id
    records[2 * count - 1] = id
    records[2 * count] = record_prefix .. list[at + data_offset]
  end
  for from = 1, #ids, ids_per_lookup do
    local to = math.min(from + (ids_per_lookup - 1), #ids)
    for _, present in ipairs(redis.call("HMGET", messages, unpack(ids, from, to))) do
      if present then
        return false
      end
    end
  end
  local length
  for from = 1, #ids, ids_per_write do
    local to = math.min(from + (ids_per_write - 1), #ids)
    redis.call("HSET", messages, unpack(records, 2 * from - 1, 2 * to))
    length = redis.call("RPUSH", ready, unpack(ids, from, to))
  end
  if reserves and length > MemoryReserve.backlog_min then -- rare
    local in_backlog = math.min(length - MemoryReserve.backlog_min, #ids)
    for number = #ids - in_backlog + 1, #ids do
      MemoryReserve.reserve(messages, ids[number])
    end
  end
  return true
end

-- Returns how many of `count` messages are new. An id counts once, and not at all if it exists or was published within dedup_ms.
-- `id_of` returns a message's id, given its number. Existing ids are added to the set `present`.
function Store.count_new(queue, count, id_of, present)
  local is_counted, new = {}, 0
  for number = 1, count do
    local id = id_of(number)
    if not is_counted[id] and not present[id] then
      is_counted[id] = true
      present[id] = redis.call("HEXISTS", queue.messages, id) == 1 or nil
      local until_ms = queue.config.dedup_ms and redis.call("ZSCORE", queue.seen, id)
      if not present[id] and not (until_ms and tonumber(until_ms) > queue.now_ms) then
        new = new + 1
      end
    end
  end
  return new
end

-- Checks whether a queue accepts `count` more messages. Returns a refusal, or nil and the number of old messages to drop first.
-- `leaving` is the number of other messages that the same call removes. `id_of` and `present` are as in Store.count_new.
--
-- The caller must not store an id that is in `present` afterwards, even if the existing message is then dropped to make room.
function Store.admit(queue, count, id_of, present, leaving)
  local config = queue.config
  if config.paused_in then
    return { TOPIC_PAUSED }
  end
  if not config.max_length then
    return nil, 0
  end
  local length = Queue.length(queue)
  local room = config.max_length - length + (leaving or 0)
  -- Ids are looked up only if the queue may become too long: looking up an id costs as much as storing it.
  if count <= room then
    return nil, 0
  end
  local new = Store.count_new(queue, count, id_of, present)
  local excess = new - room
  if new == 0 or excess <= 0 then
    return nil, 0
  elseif config.overflow == "drop_oldest" and Queue.ready_count(queue) >= excess then
    return nil, math.min(excess, new + extra_drops_max)
  elseif new > config.max_length then
    return { BATCH_TOO_LARGE, config.max_length }
  elseif queue.borrow and queue.borrow(count, id_of(1), excess) then -- see queue/lib/publishing/lent_room
    return nil, 0
  end
  return { TOPIC_FULL, length }
end

-- Pops the oldest ready message of the lowest priority. Returns its id, and whether the message had already been removed. Returns
-- nil if there is no message that may be dropped.
local function pop_lowest(queue)
  local id = redis.call("LPOP", queue.ready)
  if id then
    return id, Message.consume_tombstone(queue, id)
  end
  local last = tonumber(redis.call("ZRANGE", queue.urgent, -1, -1, "WITHSCORES")[2])
  if not last or last < 0 then -- negative scores are those of cleanups
    return nil
  end
  local from = math.floor(last / Scores.band_width) * Scores.band_width
  id = redis.call("ZRANGEBYSCORE", queue.urgent, string.format("%.0f", from), "+inf", "LIMIT", 0, 1)[1]
  redis.call("ZREM", queue.urgent, id)
  return id, false
end

-- Drops up to `excess` ready messages to make room, lowest priority first.
function Store.drop_oldest(queue, excess)
  local dropped, skipped = 0, 0
  -- Records are read only for their ordering keys.
  local has_keys = excess > 0 and redis.call("EXISTS", queue.keys_in_flight) == 1
  while dropped < excess and skipped < extra_drops_max and ReadBudget.has_room(queue) do
    local id, is_removed = pop_lowest(queue)
    if not id then
      break
    elseif is_removed then
      skipped = skipped + 1
    elseif queue.config.has_jobs and JobRecord.is_cleanup(JobRecord.read(queue.messages, id)) then
      -- A cleanup is never dropped. It moves ahead of the highest priority, so that later calls need not skip it again.
      Message.make_ready(queue, id, Limits.priority_max + 1)
      skipped = skipped + 1
    else
      local _, _, key = Record.attributes_of(has_keys and ReadBudget.read_record(queue, id) or "")
      Ending.end_message(queue, id, "dropped", key)
      dropped = dropped + 1
    end
  end
  if dropped > 0 then
    redis.call("HINCRBY", queue.flow, Flow.dropped_field, dropped)
  end
  if dropped < excess then
    -- The partition owner clears the remaining ids of removed messages from the head of the list.
    Due.process_by(queue, queue.now_ms)
  end
end

-- Delays a message and returns true, or returns false if it is already due. A negative `delay_ms` is a negated `deliver_at_ms`,
-- in ms since 1970. The position `at` adds a fraction of a millisecond, which preserves the order of messages that are due
-- together.
local function delay(queue, id, delay_ms, at)
  local deliver_at_ms = delay_ms + 0 < 0 and -delay_ms
  local due_at = deliver_at_ms or queue.now_ms + delay_ms
  if due_at <= queue.now_ms then
    return false
  end
  redis.call("ZADD", queue.delayed, due_at + at / Scores.due_positions_per_ms, id)
  Due.process_by(queue, due_at)
  return true
end

-- Returns the record of a new message and its expiry time, or 0 for never. The shorter of ttl_ms and retention_ms applies.
function Store.record_with(queue, options, data)
  local ttl_ms = options.ttl_ms
  local retention_ms = queue.config.retention_ms and not options.is_cleanup and queue.config.retention_ms or 0
  local now_ms = queue.now_ms
  if ttl_ms == 0 or (retention_ms > 0 and retention_ms < ttl_ms) then
    ttl_ms = retention_ms
  end
  local expires_at = ttl_ms > 0 and now_ms + ttl_ms or 0
  -- Formatting a number costs as much as a call to Redis, so it is done once for all messages.
  queue.now_digits = queue.now_digits or now_ms .. ""
  return Record.new(queue.now_digits, options.priority, expires_at, options.key, options.headers, data), expires_at
end

-- Stores one message. Returns 1 if it was stored, or 0 if its id is in the queue or was published within dedup_ms. With
-- `queue.reserves`, the message also reserves memory (see queue/lib/storage/memory_reserve).
--   options  the result of Options.named
--   at       the message's position among those that the call stores
--   is_held  if true, the message becomes neither ready nor delayed, and the caller must give it a state
function Store.message(queue, id, delay_ms, data, options, at, is_held)
  local dedup_ms, now_ms = queue.config.dedup_ms, queue.now_ms
  local until_ms = dedup_ms and redis.call("ZSCORE", queue.seen, id)
  if until_ms and tonumber(until_ms) > now_ms then
    return 0
  end
  local record, expires_at = Store.record_with(queue, options, data)
  if redis.call("HSETNX", queue.messages, id, record) == 0 then
    return 0
  end
  if dedup_ms then
    redis.call("ZADD", queue.seen, now_ms + dedup_ms, id)
    SeenTasks.remember(queue.seen, id, data, now_ms + dedup_ms)
    Due.process_by(queue, now_ms + dedup_ms)
  end
  if expires_at > 0 then
    redis.call("ZADD", queue.expiring, expires_at + at / Scores.due_positions_per_ms, id)
    Due.process_by(queue, expires_at)
  end
  if options.keep_ms or options.batch then
    Queue.mark_jobs(queue)
    JobRecord.create(queue.messages, id, options)
  end
  -- The message becomes ready unless it is held, is delayed, or must wait in `ordering_queue`.
  local ready_length
  if not is_held then
    local is_delayed = delay_ms ~= "0" and delay(queue, id, delay_ms, at)
    local acquire_slots = options.acquire or Chain.acquire_for_new
    if not is_delayed and acquire_slots(queue, id, options.key) then
      ready_length = Message.make_ready(queue, id, options.priority)
    end
  end
  -- Every message gets a reserve, unless it has joined a short list of ready messages.
  if queue.reserves and not (ready_length and ready_length <= MemoryReserve.backlog_min) then -- rare
    MemoryReserve.reserve(queue.messages, id, options.keep_ms or queue.config.keep_finished_ms)
  end
  return 1
end

return Store
