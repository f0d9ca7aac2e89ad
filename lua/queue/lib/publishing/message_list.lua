-- Reads the flat list in which nodes send the messages of a publish. It has three values for each message: id, delay_ms and data.
local MessageList = {}

MessageList.stride = 3
MessageList.id_at, MessageList.delay_at = 1, 2

-- Returns the id, delay_ms and data of one message. `number` counts from 1.
function MessageList.get(list, number)
  return unpack(list, MessageList.stride * (number - 1) + 1, MessageList.stride * number)
end

-- Whether any message has a delay or a delivery time.
function MessageList.has_delay(list)
  for at = MessageList.delay_at, #list, MessageList.stride do
    if list[at] ~= "0" then
      return true
    end
  end
  return false
end

return MessageList
