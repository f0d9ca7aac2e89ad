-- An ordered index of the names of a partition's cache keys, in a sorted set. It is kept once somebody has listed keys by
-- prefix.
--- @use lib/counter_loss

-- cache.begin_key_index raises the version counter by this number, which is half the range of a generation. Every write reads
-- the counter anyway, so it can derive from it whether to keep the name of the key.
local names_mark = 34359738368

local function are_names_kept(counted)
  return counted and counted % counts_per_generation >= names_mark
end

-- Takes the name from a key of the form `...:cache:<name>`. The index has the key `...:names`.
local function name_of(entry, names)
  return string.sub(entry, #names + 2)
end

-- Adds the name of a key to the index. Call this before the key is written: if the key exists, its name is in the index
-- already.
local function keep_name(counted, names, entry)
  if are_names_kept(counted) and redis.call("EXISTS", entry) == 0 then
    redis.call("ZADD", names, 0, name_of(entry, names))
  end
end
