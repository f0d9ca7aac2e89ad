-- The index of a partition's cache keys: a sorted set of their names, for searches by prefix. It costs time and memory, so
-- scripts maintain it only after the first such search has called cache.begin_key_index.
local CounterLoss = require("lib.counter_loss")

local KeyIndex = {}

-- cache.begin_key_index adds this number, 2^35, to the version counter. That moves it into the upper half of its generation's
-- range (see lib/counter_loss). Every write reads the counter anyway, so it learns without a further command that there is an
-- index.
KeyIndex.names_mark = 34359738368

-- Two kinds of member record the state of the index. `build_prefix .. id` marks a build in progress, and complete_member marks a
-- complete index. They cannot collide with names, which are never empty and have no control characters.
KeyIndex.build_prefix = "\1"
KeyIndex.complete_member = ""

function KeyIndex.are_names_kept(counter)
  return counter and counter % CounterLoss.counts_per_generation >= KeyIndex.names_mark
end

-- Extracts the name from the Redis key "<prefix>cache:<name>". `names` is "<prefix>names", one byte shorter than the part to cut.
function KeyIndex.name_of(entry, names)
  return string.sub(entry, #names + 2)
end

-- Adds a new cache key to the index, if there is an index. Call this before the write, because it skips a key that exists.
function KeyIndex.keep_name(counter, names, entry)
  if KeyIndex.are_names_kept(counter) and redis.call("EXISTS", entry) == 0 then -- rare
    redis.call("ZADD", names, 0, KeyIndex.name_of(entry, names))
  end
end

return KeyIndex
