-- The fast paths of queue.publish, which store messages without options or a delay in a topic without settings. PlainPublish.one
-- is a complete simple publish.
--
-- `messages` and `ready` are Redis keys: the hash of the messages' records, and the list of the ids that can be delivered.
-- `now_digits` is the time from Clock.now_digits. With `reserves`, a message that joins a backlog reserves the memory that it
-- will need to end (see queue/lib/storage/memory_reserve).
local MessageList = require("queue.lib.publishing.message_list")
local Store = require("queue.lib.publishing.store")
local MemoryReserve = require("queue.lib.storage.memory_reserve")
local Message = require("queue.lib.storage.message")
local Record = require("queue.lib.storage.record")

local PlainPublish = {}

-- Stores one message, and returns 1, or Message.exists_unfinished, which is 0, if its id is a duplicate. Returns nothing if the
-- earlier message with that id may be a dead letter, which only the general path can check.
function PlainPublish.one(messages, ready, id, data, now_digits, reserves)
  local is_duplicate = redis.call("HSETNX", messages, id, Record.plain(now_digits, data)) == 0
  if is_duplicate then -- rare
    return not Message.may_be_dead(messages, id) and Message.exists_unfinished or nil
  end
  local ready_length = redis.call("RPUSH", ready, id)
  if reserves and ready_length > MemoryReserve.backlog_min then -- rare
    MemoryReserve.reserve(messages, id)
  end
  return 1
end

-- Stores all messages of `list` (see queue/lib/publishing/message_list), and returns the reply. Stores and returns nothing if an
-- id is a duplicate.
function PlainPublish.several(messages, ready, list, now_digits, reserves)
  if not Store.plainly(messages, ready, now_digits, list, MessageList.id_at, MessageList.stride, reserves) then
    return
  end
  local reply = { OK }
  for number = 1, #list / MessageList.stride do
    reply[number + 1] = 1
  end
  return reply
end

return PlainPublish
