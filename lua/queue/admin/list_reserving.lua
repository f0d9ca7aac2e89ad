--- queue.list_reserving: list queues of a partition in which imported messages may have reserves.
-- Promises: changes nothing.
-- KEYS: fence reserving
-- Replies:
--   OK queues:bytes[]: for each of at most 16 queues, the key of its ready messages
-- Complexity: O(log q) with q such queues
-- Retry: read-only
local queues = redis.call("ZRANGE", KEYS.reserving, 0, 15)
return { OK, unpack(queues, 1, #queues) }
