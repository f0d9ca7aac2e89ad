--- queue.workers: list the workers of a partition's queues, page by page.
-- Promises: changes nothing. A worker that is listed from the first page to the last is shown at least once.
-- KEYS: fence workers worker_ends
-- ARGV:
--   cursor=0: where to continue, 0 = from the beginning
-- Replies:
--   OK cursor:digits now_ms workers[member:text started_ms seen_ms about:bytes]: cursor is 0 at the end, and now_ms is Redis
--     time. member and about are as in queue.heartbeat. started_ms and seen_ms are the times of the worker's first and last
--     heartbeat
-- Complexity: O(n) with n workers in the page, about 250
-- Retry: read-only
local Clock = require("lib.clock")

local now_ms = Clock.now_ms()
local cursor, found = unpack(redis.call("ZSCAN", KEYS.worker_ends, ARGV.cursor, "COUNT", 250))
local reply = { OK, cursor, now_ms }
for at = 1, #found, 2 do
  local member, ends_at = found[at], tonumber(found[at + 1])
  local packed = ends_at > now_ms and redis.call("HGET", KEYS.workers, member)
  if packed then
    local worker = cmsgpack.unpack(packed)
    local started_ms, seen_ms, about = worker[1], worker[2], worker[3]
    local to = #reply
    reply[to + 1], reply[to + 2], reply[to + 3], reply[to + 4] = member, started_ms, seen_ms, about
  end
end
return reply
