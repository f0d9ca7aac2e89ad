-- Deliveries: acknowledges them, and writes them into replies. Which receipts are valid: queue/lib/receipt.
--- @use lib/memory, limits, queue/lib/ending, queue/lib/poison_messages, queue/lib/receipt, queue/lib/record
--- @use queue/lib/subscription, queue/lib/waiting_consumers

-- Removes the messages in the list `named` whose delivery is current. The list has id, delivery and generation of each,
-- starting at `first`. Adds a code for each message to `codes`. Returns the ids of the removed messages, and the records of
-- their deliveries. In a queue that is more than a list, the caller must then `settle` them. In one with jobs they
-- stay until then, because they may be kept, and only the first jobs_at_once_max are looked at.
local function acknowledge(queue, named, first, current, codes)
  local acked, known_of_acked, deletes = {}, {}, not (queue.config and queue.config.has_jobs)
  if #named == first + 2 then
    local id = named[first]
    local delivered = redis.call("HGET", queue.messages, delivery_field .. id)
    local visible_at = redis.call("ZSCORE", queue.inflight, id)
    local code = check_receipt(queue, id, delivered, visible_at, named[first + 1], named[first + 2], current)
    if code == OK then
      redis.call("ZREM", queue.inflight, id)
      if deletes then
        redis.call("HDEL", queue.messages, id, delivery_field .. id)
      end
      acked[1], known_of_acked[1] = id, delivered or ""
    end
    codes[#codes + 1] = code
    return acked, known_of_acked
  end
  -- One command for many messages is cheaper than one for each. A command may have a thousand arguments.
  local gone, fields, last = {}, {}, deletes and #named or math.min(#named, first + 3 * jobs_at_once_max - 1)
  for from = first, last, 1500 do
    local ids, marks = {}, {}
    for at = from, math.min(from + 1499, last), 3 do
      ids[#ids + 1] = named[at]
      marks[#marks + 1] = delivery_field .. named[at]
    end
    local known = redis.call("HMGET", queue.messages, unpack(marks))
    local ends = redis.call("ZMSCORE", queue.inflight, unpack(ids))
    for place, id in ipairs(ids) do
      local code, at = ALREADY_ACKED, from + 3 * place - 2
      if not gone[id] then
        code = check_receipt(queue, id, known[place], ends[place], named[at], named[at + 1], current)
      end
      if code == OK then
        gone[id] = true
        acked[#acked + 1] = id
        known_of_acked[#acked] = known[place] or ""
        fields[#fields + 1] = id
        fields[#fields + 1] = marks[place]
      end
      codes[#codes + 1] = code
    end
  end
  for from = 1, #acked, 500 do
    local to = math.min(from + 499, #acked)
    redis.call("ZREM", queue.inflight, unpack(acked, from, to))
    if deletes then
      redis.call("HDEL", queue.messages, unpack(fields, 2 * from - 1, 2 * to))
    end
  end
  return acked, known_of_acked
end

-- The results of the acknowledged messages. `packed` has one for each of the codes, which begin at `first`.
local function results_of_acked(packed, codes, first)
  local results = {}
  for at, result in ipairs(cmsgpack.unpack(packed)) do
    if codes[first + at - 1] == OK then
      results[#results + 1] = result
    end
  end
  return results
end

-- Ends the messages that `acknowledge` returned, and wakes the consumers that they held up.
local function settle(queue, acked, known_of_acked, results)
  note_use(queue)
  for at, delivered in ipairs(known_of_acked) do
    local _, expires_at, key = attributes_of_delivery(delivered)
    end_message(queue, acked[at], "done", key, results and results[at], expires_at, not queue.config.has_jobs)
  end
  wake_consumers(queue)
end

-- Adds a delivery to a reply. The attempt is negative if the message should be handled alone.
local function describe(reply, id, delivery, attempt, record, generation, comes_alone)
  local to = #reply
  reply[to + 1], reply[to + 2] = id, receipt_of(generation, delivery, id)
  reply[to + 3], reply[to + 4] = comes_alone and -attempt or attempt, record
end

-- Adds the deliveries of a first outcome, starting at `from`, to the reply to a repeat of the request. The stored outcome has
-- no copies of the payloads. Deliveries that were acknowledged, have lapsed or were repeated since are left out, because their
-- receipts are no longer valid.
local function deliver_again(queue, first_outcome, from, outcome, reply)
  for at = from, #first_outcome, 2 do
    local id, delivery = first_outcome[at], first_outcome[at + 1]
    -- A loss of data also loses the outcome, so only the attempt and its time are checked.
    local code, delivered = look_up_receipt(queue, id, delivery, "", "")
    if code == OK then
      local record = redis.call("HGET", queue.messages, id)
      record = record .. (queue.shared and redis.call("HGET", queue.shared, id) or "")
      describe(reply, id, delivery, attempt_of(delivered), record, generation_of_delivery(delivered), has_vanished(delivered))
    end
  end
  -- Counts how often the deliveries were sent again, because queue.undeliver takes back only deliveries that no caller
  -- received.
  local kept = cmsgpack.unpack(redis.call("GET", outcome))
  kept[3] = (kept[3] or 0) + 1
  ignore_maxmemory(queue.messages)
  redis.call("SET", outcome, cmsgpack.pack(kept), "KEEPTTL")
  return reply
end
