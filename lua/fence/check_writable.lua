--- fence.check_writable: check that Redis accepts writes, and all the commands that install a fence.
-- Promises: changes nothing. If Redis would refuse fence.install, it refuses this script for the same reason.
-- KEYS: fence absent
-- ARGV:
--   ignores_maxmemory=0: 1 = succeed even above maxmemory, as fence.install does
-- Replies:
--   OK: Redis accepts writes
-- Complexity: O(1)
local Memory = require("lib.memory")

if ARGV.ignores_maxmemory == "1" then
  Memory.ignore_maxmemory(KEYS.fence)
end
-- Neither write has an effect: SET XX stores the value that is already there, and the key `absent` never exists.
local installed = redis.call("GET", KEYS.fence)
redis.call("SET", KEYS.fence, installed or ARGV.fence, "XX")
redis.call("DEL", KEYS.absent)
return { OK }
