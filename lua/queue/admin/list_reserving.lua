--- queue.list_reserving: list the queues of a partition whose imported messages may have reserved memory.
-- Promises: changes nothing.
-- KEYS: fence reserving
-- Replies:
--   OK queues:bytes[]: at most 16 queues, each named by the Redis key of its ready list
-- Complexity: O(log q) with q such queues
-- Retry: read-only

-- Called when an import runs short of memory, to find the queues for queue.release_reserves.

local queues = redis.call("ZRANGE", KEYS.reserving, 0, 15)
return { OK, unpack(queues, 1, #queues) }
