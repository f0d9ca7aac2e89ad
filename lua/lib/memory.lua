-- Lets renewals and releases proceed while Redis is above `maxmemory`.
--
-- Redis refuses a command that may need memory only if it is the script's first write. After any write, the script runs to its end.
--- @use limits

-- Makes a write that needs no memory and changes nothing. `key` is any key that never has a TTL.
local function ignore_maxmemory(key)
  redis.call("PERSIST", key)
end

-- A short lease frees its memory soon, so it is always granted.
local function ignore_maxmemory_if_short(key, ttl_ms)
  if ttl_ms - lease_ms_short <= 0 then
    ignore_maxmemory(key)
  end
end
