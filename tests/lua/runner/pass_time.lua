-- Moves the stored data into the past, for `pass_time` in base.py. The clock of Redis can be moved only on Linux.
--
-- Everything that ends at a time ends ARGV[1] ms earlier. Keys whose time is up go, or stay when ARGV[2] is "linger":
-- Redis may still show a key in the millisecond it ends in. An exclusive hold is its key, and goes with it.
-- A quarantine ends at a time written in its value, and so do grants that are not confirmed; a hold has the time of its
-- grant, the records of waiters have times, too, and a cache entry may have times before its value. The scores of
-- waiters are queue positions, those of tags are versions, and names have none.
local ms = tonumber(ARGV[1])
local function earlier_log(packed)
  local log = cmsgpack.unpack(packed)
  for at = 1, #log, 2 do
    log[at] = log[at] - ms
  end
  return cmsgpack.pack(log)
end
for _, key in ipairs(redis.call("KEYS", "*")) do
  local kind = redis.call("TYPE", key).ok
  local has_places = string.find(key, "}:waiters:") or string.find(key, "}:urgent:") or string.find(key, "}:line:")
    or string.find(key, "}:tag:") or string.find(key, "}:names$")
  if kind == "zset" and not has_places then
    local is_takers = string.find(key, "}:takers:")
    local all = redis.call("ZRANGE", key, 0, -1, "WITHSCORES")
    for at = 1, #all, 2 do
      local score = tonumber(all[at + 1])
      -- A woken consumer has a negative score: the time until which a message is reserved for it.
      local moved = is_takers and (score < 0 and score + ms or score) or score - ms
      moved = string.find(key, "}:ended_holds$") and score - 4 * ms or moved
      redis.call("ZADD", key, string.format("%.17g", moved), all[at])
    end
  end
  if string.find(key, "}:flow:") and redis.call("HGET", key, "rate_used") then
    redis.call("HSET", key, "rate_used", string.format("%.3f", redis.call("HGET", key, "rate_used") - ms))
  end
  for _, field in ipairs(string.find(key, "}:flow:") and redis.call("HKEYS", key) or {}) do
    if field == "rate_log" or string.byte(field) == 1 then
      redis.call("HSET", key, field, earlier_log(redis.call("HGET", key, field)))
    elseif field == "held_until" or string.byte(field) == 2 then
      redis.call("HSET", key, field, redis.call("HGET", key, field) - ms)
    end
  end
  if string.find(key, "}:rate_window:") then
    redis.call("SET", key, earlier_log(redis.call("GET", key)), "KEEPTTL")
  end
  if string.find(key, "}:messages:") then
    -- The expiry times of a message and of a claim are written in the messages, too.
    local all = redis.call("HGETALL", key)
    for at = 1, #all, 2 do
      local head, ends_at, rest = string.match(all[at + 1], "^([%d.]+\t%d )([1-9]%d*)( .*)$")
      if head then
        -- The time from a publish to its expiry shows whether that comes from the retention, so it must not change.
        head = string.gsub(head, "^(%d+)\t", function(published_ms)
          return string.format("%.0f\t", math.max(published_ms - ms, 0))
        end)
        redis.call("HSET", key, all[at], head .. string.format("%.0f", ends_at - ms) .. rest)
      end
      local reason, claimed_until = string.match(all[at + 1], "^(%Z*%z)(%d+)$")
      if reason then
        redis.call("HSET", key, all[at], reason .. string.format("%.0f", claimed_until - ms))
      end
    end
  end
  if string.find(key, "}:cache:") then
    local version, fresh_until, made, lease_until, rest =
      string.match(redis.call("GET", key), "^(%d+)~(%d+)(%.%d+%.[%w-]*%.)(%d+)(.*)$")
    if version then
      local function sooner(at)
        return string.format("%.0f", at == "0" and 0 or at - ms)
      end
      local marks = sooner(fresh_until) .. made .. sooner(lease_until)
      redis.call("SET", key, version .. "~" .. marks .. rest, "KEEPTTL")
    end
  end
  if string.find(key, "}:tokens$") then
    local ends_at, counter = string.match(redis.call("GET", key), "^(%d+) (%d+)$")
    if ends_at then
      redis.call("SET", key, string.format("%.0f %s", ends_at - ms, counter))
    end
  end
  if string.find(key, "}:granted$") then
    local all = redis.call("HGETALL", key)
    for at = 1, #all, 2 do
      local ends_at, rest = string.match(all[at + 1], "^(%d+)(.*)$")
      redis.call("HSET", key, all[at], string.format("%.0f%s", ends_at - ms, rest))
    end
  end
  if string.find(key, "}:reader_holds:") then
    local all = redis.call("HGETALL", key)
    for at = 1, #all, 2 do
      local head, granted_at, rest = string.match(all[at + 1], "^(%d+ %d+ %d+ %d+ )(%d+)(.*)$")
      if head then
        redis.call("HSET", key, all[at], string.format("%s%.0f%s", head, granted_at - ms, rest))
      end
    end
  end
  if string.find(key, "}:waiter_info:") then
    local all = redis.call("HGETALL", key)
    for at = 1, #all, 2 do
      local head, turn_ends_at, rest = string.match(all[at + 1], "^(%x+ %l+ %d+ )(%d%d+)( .*)$")
      if all[at] == "" then
        redis.call("HSET", key, "", string.format("%.0f", all[at + 1] - ms))
      elseif head then
        redis.call("HSET", key, all[at], string.format("%s%.0f%s", head, turn_ends_at - ms, rest))
      end
    end
  end
  local left_ms = redis.call("PTTL", key)
  if left_ms > ms then
    redis.call("PEXPIRE", key, left_ms - ms)
  elseif left_ms >= 0 then
    local is_lease = kind == "string" and string.find(redis.call("GET", key), "^x%d+ ")
    redis.call(ARGV[2] == "linger" and not is_lease and "PERSIST" or "DEL", key)
  end
end
