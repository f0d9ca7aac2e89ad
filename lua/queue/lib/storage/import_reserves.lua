-- Tracks the memory that imported messages have reserved (see queue/lib/storage/memory_reserve). When a further import needs that
-- memory, any node can find and free these reserves with queue.release_reserves.
--
-- The sorted set `reserving` lists the partition's queues that may have such reserves, each by the name of its Redis key `ready`.
-- A search through a queue's backlog takes several calls, so the score stores its progress. The score is twice the offset that
-- the search has reached, plus 1 if a reserve was added since the current pass began.
local MemoryReserve = require("queue.lib.storage.memory_reserve")
local Record = require("queue.lib.storage.record")

local ImportReserves = {}

-- An imported message's reserve is filled with this character, which distinguishes it from a published message's spaces.
local import_filler = "i"

-- Returns the offset of a queue's search, and a flag that is 1 if the current pass may have missed a reserve.
function ImportReserves.read_search(reserving, ready)
  local score = redis.call("ZSCORE", reserving, ready) or 0
  return math.floor(score / 2), score % 2
end

function ImportReserves.save_search(reserving, ready, offset, has_missed)
  redis.call("ZADD", reserving, 2 * offset + has_missed, ready)
end

function ImportReserves.reserve(messages, id, is_kept)
  MemoryReserve.reserve(messages, id, is_kept, import_filler)
end

-- Frees a message's reserve if an import created it. Returns 1 if it freed the reserve, and 0 otherwise.
function ImportReserves.release(messages, id)
  local reserve = redis.call("HGET", messages, Record.reserve_field .. id)
  return reserve and string.sub(reserve, 1, 1) == import_filler and redis.call("HDEL", messages, Record.reserve_field .. id) or 0
end

return ImportReserves
