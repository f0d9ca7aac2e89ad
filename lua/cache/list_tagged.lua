--- cache.list_tagged: list a page of the cache keys that have a tag, the earliest tagged first.
-- Promises: changes nothing. A cache key that is neither removed nor tagged again meanwhile appears on exactly one page.
-- KEYS: fence tag
-- ARGV:
--   after=0: the last version of the previous page
--   max: maximum number of names in the reply
-- Replies:
--   OK count last:digits names:bytes[]: count is the size of the tag, and last is the version of the page's last name. An empty
--     name is not a cache key (see tag_removed in cache/lib/entry)
-- Complexity: O(max + log n) with n keys that have the tag
-- Retry: read-only

-- Nodes use this to sweep a tag. They pass each page to cache.remove_tagged, which drops the names of expired or replaced values.
local names = redis.call("ZRANGEBYSCORE", KEYS.tag, "(" .. ARGV.after, "+inf", "LIMIT", 0, math.min(ARGV.max, 1000))
local last = names[1] and redis.call("ZSCORE", KEYS.tag, names[#names]) or 0
return { OK, redis.call("ZCARD", KEYS.tag), string.format("%.0f", last), unpack(names, 1, #names) }
