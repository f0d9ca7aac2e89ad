-- Lets a script that must not fail, such as a renewal or a release, write while Redis is above `maxmemory`.
--
-- Redis refuses a command that may need memory only if it is the script's first write. So a script that begins with a write that
-- needs no memory always runs to its end.
local Limits = require("limits")

local Memory = {}

-- Makes a write that needs no memory and changes nothing. `key` is any key that never has a TTL.
function Memory.ignore_maxmemory(key)
  redis.call("PERSIST", key)
end

-- Calls ignore_maxmemory if a lock's lease is short. Such a lease frees its memory soon, so a full Redis may grant it.
function Memory.ignore_maxmemory_for_short_lease(key, ttl_ms)
  if ttl_ms - Limits.lease_ms_short <= 0 then
    Memory.ignore_maxmemory(key)
  end
end

return Memory
