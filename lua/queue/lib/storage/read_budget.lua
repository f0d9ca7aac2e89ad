-- Limits the bytes that one script call reads, because Redis serves no other client while a script runs.
--
-- A message's record includes its payload, so a limit on the number of messages is not enough. `queue.bytes_read` counts what the
-- call has read. Every loop that reads records or ends messages must stop when ReadBudget.has_room returns false, and leave the
-- rest to the next call. tests/lua/test_read_budget.py checks this.
local Limits = require("limits")

local ReadBudget = {}

-- The costs of work that takes time but reads little, as the bytes that Redis could read in that time. They follow the number of
-- commands: about ten to release a cleanup, up to five to schedule a check, one to delete a page or look up a cleanup, and none
-- to parse a journal entry.
ReadBudget.cleanup_release_cost = 8192
ReadBudget.check_cost = 4096
ReadBudget.page_deletion_cost = 1024
ReadBudget.cleanup_lookup_cost = 1024
ReadBudget.journal_entry_cost = 256

-- Reading a journal takes this many times as long as reading one value of the same size, because it is stored in small pages.
ReadBudget.journal_read_factor = 4

function ReadBudget.count_work(queue, cost)
  queue.bytes_read = (queue.bytes_read or 0) + cost
end

function ReadBudget.has_room(queue)
  return (queue.bytes_read or 0) <= Limits.script_read_bytes_max
end

-- Charges a value that was read to the budget, and returns it. A missing value (false) is returned as an empty string.
function ReadBudget.count_read(queue, value)
  value = value or ""
  queue.bytes_read = (queue.bytes_read or 0) + #value
  return value
end

-- Reads a message's record and charges it to the budget. Returns an empty string if the message does not exist.
function ReadBudget.read_record(queue, id)
  return ReadBudget.count_read(queue, redis.call("HGET", queue.messages, id))
end

return ReadBudget
