--- queue.topics: list the topics and subscriptions of a partition, page by page.
-- Promises: changes nothing. A topic that exists from the first page to the last is listed at least once.
-- KEYS: fence due
-- ARGV:
--   cursor=0: where to continue, 0 = from the beginning
-- Replies:
--   OK cursor:digits topics:bytes[]: cursor is 0 at the end. Each topic is named by the Redis key of its ready list
-- Complexity: O(n) with n topics in the page, about 250
-- Retry: read-only

-- The sorted set `due` has every queue of the partition, even if no work is due for it. It also has one special member that is
-- not a queue (see queue.due_topics).
local Due = require("queue.lib.storage.due")

local cursor, found = unpack(redis.call("ZSCAN", KEYS.due, ARGV.cursor, "COUNT", 250))
local reply = { OK, cursor }
for at = 1, #found, 2 do
  if found[at] ~= Due.next_check_member then
    reply[#reply + 1] = found[at]
  end
end
return reply
