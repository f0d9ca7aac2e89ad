-- The eviction index of a partition: a sorted set of the keys that may be removed when memory is short, least recently used
-- first. It lists evictable values, and the outcomes of the requests that wrote them, which can take more memory than small
-- values do. The streams of jobs follow all of these, least recently written first.
-- A member is a key without the partition's prefix: `cache:<name>`, `outcome:<request id>` or `job_stream:<queue><nul><id>`. It
-- may outlive its key, or the key's `evictable` mark; cache.evict checks both.
-- A score is the time of the last use in ms, times size_classes, plus the square root of the size in bytes. So a node can
-- compute how many keys to evict without reading them, and scores stay below 2^53.
local Evictable = {}

local size_classes = 2048

-- A stream's time of use is stored 20 years ahead. So the scripts and nodes of 0.14.0, which treat all members alike, also evict
-- streams last.
local stream_delay_ms = 630720000000

-- Matches the members that are values.
Evictable.value_pattern = "^cache:"
-- The hash `evictable_tags` has the names of the tags of each such member. They are stored without the prefix of their keys.
Evictable.tag_prefix, Evictable.tag_separator = "tag:", "\n"

-- About what Redis needs to manage a key, its expiry and its member of the index.
local overhead_bytes = 200

-- The index has the key `<prefix>evictable`.
function Evictable.member_of(key, index)
  return string.sub(key, #index - #"evictable" + 1)
end

-- Returns the time of the last use in ms, and the approximate size in bytes.
function Evictable.parse_score(score)
  local size_class = score % size_classes
  return (score - size_class) / size_classes, size_class * size_class
end

function Evictable.score_after_use(score, now_ms)
  return now_ms * size_classes + score % size_classes
end

function Evictable.add(index, key, value_bytes, now_ms)
  local size_class = math.ceil(math.sqrt(value_bytes + 2 * #key + overhead_bytes))
  redis.call("ZADD", index, now_ms * size_classes + math.min(size_class, size_classes - 1), Evictable.member_of(key, index))
end

function Evictable.add_stream(index, stream, size_bytes, now_ms)
  Evictable.add(index, stream, size_bytes, now_ms + stream_delay_ms)
end

function Evictable.remove_stream(index, stream)
  redis.call("ZREM", index, Evictable.member_of(stream, index))
end

-- The number of members that belong to the cache, which is also the rank of the first stream.
function Evictable.cache_count(index, now_ms)
  return redis.call("ZCOUNT", index, "-inf", (now_ms + stream_delay_ms / 2) * size_classes)
end

return Evictable
