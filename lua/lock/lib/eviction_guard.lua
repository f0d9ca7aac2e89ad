-- Detects that Redis has evicted a held lock. Under a volatile-* eviction policy, Redis may remove any key with a TTL, and all
-- keys of a lock have one. The lock would then look free while its holder still relies on it.
--
-- So each guarded lock is also a member of the partition's sorted set `ended_holds`, which has no TTL. Its score is ends_at * 4 +
-- key_count: when its last hold ends, and how many of the Redis keys hold, readers and reader_holds should exist. If fewer exist
-- before that time, some were evicted, and the lock is not granted until then.
local EvictionGuard = {}

-- The number of keys is the lowest digit of a score in this base.
local base, all_keys = 4, 3

-- Returns the lock's score, or nil if it is not guarded. It uses pcall because the scripts of 0.1.0 keep a hash under this Redis
-- key during a quarantine.
function EvictionGuard.score_of(lock)
  local score = lock.ended_holds and redis.pcall("ZSCORE", lock.ended_holds, lock.hold)
  return type(score) == "string" and tonumber(score) or nil
end

local function count_keys(lock)
  return redis.call("EXISTS", lock.hold, lock.readers, lock.reader_holds)
end

-- If Redis has evicted a hold of the lock, returns the time until which its holder may rely on it. Otherwise returns nil.
function EvictionGuard.evicted_until(lock, now_ms)
  local score = EvictionGuard.score_of(lock)
  local ends_at = score and math.floor(score / base)
  return ends_at and ends_at > now_ms and count_keys(lock) < score % base and ends_at or nil
end

-- Records when the last hold of a lock ends. An `ends_at` of 0 means that the lock is free, and removes it from the set. With
-- `is_evicted`, the lock keeps counting as evicted. Each call also removes up to two expired locks, which keeps the set small.
function EvictionGuard.write(lock, ends_at, now_ms, is_evicted)
  local ended = redis.pcall("ZRANGEBYSCORE", lock.ended_holds, "-inf", string.format("%.0f", now_ms * base), "LIMIT", 0, 2)
  if ended.err then
    redis.call("DEL", lock.ended_holds)
  end
  redis.call("ZREM", lock.ended_holds, lock.hold, unpack(ended))
  if ends_at > 0 then
    local key_count = is_evicted and all_keys or count_keys(lock)
    redis.call("ZADD", lock.ended_holds, string.format("%.0f", ends_at * base + key_count), lock.hold)
  end
end

return EvictionGuard
