--- queue.sweep_reserving: remove queues that no longer exist from a page of `reserving` (see queue/lib/storage/import_reserves).
-- Promises: changes nothing else.
-- KEYS: fence reserving due
-- ARGV:
--   cursor=0: 0 = from the beginning, else the cursor of the previous reply
-- Replies:
--   OK cursor:digits: the cursor for the next call, or 0 at the end
-- Complexity: O(n log q) with n queues in a page, about 250, of q
-- Retry: always safe
local cursor, queues = unpack(redis.call("ZSCAN", KEYS.reserving, ARGV.cursor, "COUNT", 250))
for at = 1, #queues, 2 do
  -- Every existing queue is a member of `due`.
  if not redis.call("ZSCORE", KEYS.due, queues[at]) then
    redis.call("ZREM", KEYS.reserving, queues[at])
  end
end
return { OK, cursor }
