-- Requeues undelivered messages in the order of their first delivery.
--
-- A message gets its sort time at its first delivery, and keeps it (see queue/lib/storage/record). A requeued message goes before
-- the first ready message of its priority that has a later sort time, or none because it was never delivered. So the result
-- does not depend on which consumer returns its messages first.
local Message = require("queue.lib.storage.message")
local ReadBudget = require("queue.lib.storage.read_budget")
local Record = require("queue.lib.storage.record")

local DeliveryOrder = {}

-- The most ready ids that a requeue passes. Behind more, the order is only approximate.
local depth_max = 1000
-- Ids are read in small pages, because most requeues pass few or none.
local page_size = 50

-- Returns the ready messages at the head of a priority whose sort time is at most `latest`, as tables with `id` and `sort_time`.
-- The id of a removed message is always among them, because its tombstone remains.
local function head_up_to(queue, priority, latest)
  local head = {}
  local is_removed = priority == 0 and redis.call("EXISTS", queue.removed) == 1 and Message.tombstone_reader(queue.removed)
  while #head < depth_max do
    local ids = Message.ready_ids(queue, priority, #head, page_size)
    for _, id in ipairs(ids) do
      local sort_time = 0
      if not (is_removed and is_removed(id)) then
        local delivered = ReadBudget.count_read(queue, redis.call("HGET", queue.messages, Record.delivery_field .. id))
        sort_time = delivered ~= "" and Record.sort_time_us(delivered) or math.huge
      end
      if sort_time > latest or not ReadBudget.has_room(queue) then
        return head
      end
      head[#head + 1] = { id = id, sort_time = sort_time }
    end
    if #ids < page_size then
      break
    end
  end
  return head
end

-- Messages that scripts up to 0.16.0 have imported or delivered together have equal sort times. table.sort is not stable, so their
-- position in the call decides.
local function sorts_before(left, right)
  return left.sort_time < right.sort_time or (left.sort_time == right.sort_time and left.position < right.position)
end

-- Makes messages of one priority ready. `returned` is a list of tables with `id`, `sort_time` and `position`.
function DeliveryOrder.requeue(queue, priority, returned)
  table.sort(returned, sorts_before)
  local head = head_up_to(queue, priority, returned[#returned].sort_time)
  local merged, passed = {}, 0
  for _, message in ipairs(returned) do
    while head[passed + 1] and head[passed + 1].sort_time <= message.sort_time do
      passed = passed + 1
      merged[#merged + 1] = head[passed].id
    end
    merged[#merged + 1] = message.id
  end
  -- The passed ids are taken off the head, and return to it with the others. In `urgent`, making an id ready again moves it.
  if passed > 0 and priority == 0 then
    redis.call("LPOP", queue.ready, passed)
  end
  local at_head = true
  for at = #merged, 1, -1 do
    Message.make_ready(queue, merged[at], priority, at_head)
  end
end

return DeliveryOrder
