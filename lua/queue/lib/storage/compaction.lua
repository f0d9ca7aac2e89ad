-- Drops the ids of removed messages from the middle of the list `ready`. queue.process_due calls this when nothing else is due.
--
-- When a ready message is cancelled or expires, its id stays in the list and gets a tombstone (see Message.add_tombstone).
-- Consumers drop such ids when they reach them, so they would pile up in a queue that has no consumers.
--
-- A node's Redis user may not be allowed any command that edits the middle of a list. So this module pops the front of the list,
-- and pushes the remaining ids back in the same call. To bound that work, it skips a list with too many ready messages.
local Flow = require("queue.lib.storage.flow")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local Compaction = {}

local compaction_page, compaction_ready_max = 1000, 10000

-- Pops one page of ids, drops those that have tombstones, and appends the others to `staying`. Returns the number of dropped ids,
-- or nil if the list is empty.
local function pop_page(queue, staying)
  local ids = redis.call("LPOP", queue.ready, compaction_page)
  if not ids then
    return
  end
  local tombstones, left, cleared, dropped = redis.call("HMGET", queue.removed, unpack(ids)), {}, {}, 0
  -- A ready message that a redrive has claimed has a tombstone too, but its id keeps its position (see queue.claim).
  local may_have_claims = redis.call("HEXISTS", queue.flow, Flow.sent_here_field) == 1 and redis.call("EXISTS", queue.delayed) == 1
  for at, id in ipairs(ids) do
    -- An id that was removed and published again is in the list twice. The tombstone belongs to the first occurrence.
    local count = tombstones[at] and (left[id] or tonumber(tombstones[at])) or 0
    local reason = count ~= 0 and may_have_claims and redis.call("HGET", queue.messages, Record.reason_field .. id)
    if count == 0 or reason and Record.claimed_until(reason) > 0 then
      staying[#staying + 1] = id
    else
      left[id], dropped = count - 1, dropped + 1
    end
  end
  for id, count in pairs(left) do
    if count == 0 then
      cleared[#cleared + 1] = id
    else
      redis.call("HSET", queue.removed, id, count)
    end
  end
  if cleared[1] then
    redis.call("HDEL", queue.removed, unpack(cleared, 1, #cleared))
  end
  return dropped
end

-- Compacts the list if most of its ids belong to removed messages. Returns whether the caller should call again.
--
-- A call pops until it has dropped as many ids as it must push back, so the amortized cost of a removal is O(1). A paused queue
-- is left alone, because an export relies on the positions in its list.
function Compaction.compact(queue)
  local removed = queue.packed_settings and tonumber(redis.call("HGET", queue.removed, Queue.tombstone_total_field))
  local ready = removed and redis.call("LLEN", queue.ready) - removed
  if not removed or removed <= ready or ready > compaction_ready_max or queue.config.paused_in or queue.config.paused_out then
    return false
  end
  local staying, dropped = {}, 0
  repeat
    local count = pop_page(queue, staying)
    dropped = dropped + (count or 0)
  until not count or dropped >= #staying or #staying > compaction_ready_max
  for last = #staying, 1, -compaction_page do
    local reversed = {}
    for at = last, math.max(last - compaction_page + 1, 1), -1 do
      reversed[#reversed + 1] = staying[at]
    end
    redis.call("LPUSH", queue.ready, unpack(reversed, 1, #reversed))
  end
  if dropped >= removed then
    redis.call("DEL", queue.removed)
  else
    redis.call("HSET", queue.removed, Queue.tombstone_total_field, removed - dropped)
  end
  return dropped > 0 and removed - dropped > ready
end

return Compaction
