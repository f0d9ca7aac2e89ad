-- Limits the bytes that one call reads, because Redis serves nobody else meanwhile.
--
-- A record is always read with its payload, so a limit on the number of messages is not enough. `queue.bytes_read` counts what
-- this call has read. Every loop that reads records, or ends messages, stops when has_read_budget is false, and leaves the rest to
-- the next call. tests/lua/test_read_budget.py checks that.
--- @use limits

local function has_read_budget(queue)
  return (queue.bytes_read or 0) <= script_read_bytes_max
end

-- Counts a value that was read, and returns it; an empty text in place of false.
local function count_read(queue, value)
  value = value or ""
  queue.bytes_read = (queue.bytes_read or 0) + #value
  return value
end

-- The record of a message; empty if there is none.
local function read_record(queue, id)
  return count_read(queue, redis.call("HGET", queue.messages, id))
end
