-- Reads the arguments of a request that acquires, renews or releases several locks of a partition together. In a script's header,
-- the first lock has the usual Redis keys, and the five keys from `other_hold` on repeat for each further lock.
local Limits = require("limits")

local MultiLock = {}

-- The number of Redis keys of each further lock, and the offset of its `waiters` key from its `hold` key.
MultiLock.keys_per_lock, MultiLock.waiters_offset = 5, 3

-- Parses space-separated tokens, one for each lock, into a list. "0" stands for an unknown token and becomes false.
function MultiLock.tokens_from(text)
  local tokens = {}
  for token in string.gmatch(text, "%d+") do
    tokens[#tokens + 1] = token ~= "0" and token
  end
  return tokens
end

-- Returns the locks of a call, at most 16, each as a table of its Redis keys. `first` is that table for the first lock, and the
-- keys of the second begin at keys[from]. If `guard` is "1", new holds are guarded (see lock/lib/eviction_guard).
function MultiLock.locks_from(first, keys, from, guard)
  first.is_guarded = guard == "1"
  local locks = { first }
  for at = from, math.min(#keys, from + MultiLock.keys_per_lock * (Limits.lock_resources_max - 1) - 1), MultiLock.keys_per_lock do
    locks[#locks + 1] = {
      hold = keys[at],
      readers = keys[at + 1],
      reader_holds = keys[at + 2],
      waiters = keys[at + MultiLock.waiters_offset],
      waiter_info = keys[at + 4],
      tokens = first.tokens,
      sessions = first.sessions,
      granted = first.granted,
      ended_holds = first.ended_holds,
      is_guarded = first.is_guarded,
    }
  end
  return locks
end

return MultiLock
