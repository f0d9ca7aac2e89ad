--- fence.remove: remove a partition's fence, so that the partition serves nothing until a new fence is installed.
-- Promises: only the caller's own fence is removed. All other data of the partition stays.
-- KEYS: fence
-- Replies:
--   OK: the fence is gone
-- Complexity: O(1)

-- The leader calls this if the partition may have lost data, but the new generation cannot begin yet. The build adds the check of
-- the caller's fence (see lib/fence).
redis.call("DEL", KEYS.fence)
return { OK }
