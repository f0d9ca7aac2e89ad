-- Reads the head of the list `ready` without consuming its messages, as a redrive does when it searches for dead letters.
--
-- The list also contains ids with tombstones (see Message.add_tombstone). Their messages were removed, or claimed by queue.claim.
local Message = require("queue.lib.storage.message")

local ReadyHead = {}

-- Reads the first `count` ids, and returns a table of three lists:
--   present  the ids of ready messages
--   staying  the ids that keep their positions: those of ready messages, and of claimed messages behind a ready one
--   leaving  all other ids, which have tombstones
function ReadyHead.read(queue, count)
  local present, staying, leaving = {}, {}, {}
  local is_removed = Message.tombstone_reader(queue.removed)
  for _, id in ipairs(redis.call("LRANGE", queue.ready, 0, count - 1)) do
    if not is_removed(id) then
      present[#present + 1] = id
      staying[#staying + 1] = id
    elseif #staying > 0 and redis.call("HEXISTS", queue.messages, id) == 1 then
      staying[#staying + 1] = id
    else
      leaving[#leaving + 1] = id
    end
  end
  return { present = present, staying = staying, leaving = leaving }
end

-- Drops the ids in `head.leaving`, so that the next read reaches the messages behind them. The list must not have changed since
-- ReadyHead.read returned `head`.
function ReadyHead.drop_leaving(queue, head)
  if #head.leaving == 0 then
    return
  end
  redis.call("LPOP", queue.ready, #head.staying + #head.leaving)
  for at = #head.staying, 1, -1 do
    redis.call("LPUSH", queue.ready, head.staying[at])
  end
  for _, id in ipairs(head.leaving) do
    Message.consume_tombstone(queue, id)
  end
end

return ReadyHead
