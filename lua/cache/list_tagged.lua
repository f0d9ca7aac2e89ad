--- cache.list_tagged: list a page of the names in a tag, those tagged longest ago first.
-- Promises: changes nothing. A name that stays in the tag with its version is on one page.
-- KEYS: fence tag
-- ARGV:
--   after=0: the last version of the previous page
--   max: maximum number of names in the reply
-- Replies:
--   OK count last:digits names:bytes[]: size of the tag; version of the last name. The empty name is no key (see cache/lib/entry)
-- Complexity: O(max + log n) with n keys that have the tag
-- Retry: read-only
local names = redis.call("ZRANGEBYSCORE", KEYS.tag, "(" .. ARGV.after, "+inf", "LIMIT", 0, math.min(ARGV.max, 1000))
local last = names[1] and redis.call("ZSCORE", KEYS.tag, names[#names]) or 0
return { OK, redis.call("ZCARD", KEYS.tag), string.format("%.0f", last), unpack(names, 1, #names) }
