-- The holds of a lock. Functions take a lock as a table with its keys: hold, readers, reader_holds.
--
-- The key `hold` has one string: a letter for the mode, two numbers, a digit, and the owner of an exclusive hold. The key
-- expires with the lease; if there are several leases, with the last one. So a free lock is an absent key, and taking one needs
-- no clock.
--   x<token> <ttl_ms> <digit> <owner>  exclusive; digit 1: reader_holds has details of it, under its owner
--   s0 0 0                             shared
--   p<taken> <limit> 0                 a semaphore; taken: permits, including those of ended holds not yet removed
-- The holds of a shared lock and of a semaphore have keys of their own. The sorted set `readers` has the owners by the end of
-- their lease. The hash `reader_holds` has, for each owner:
--   <token> <ttl_ms>[ <holds> <permits> <granted_at> <max_hold_ms> <metadata>]
-- The part in brackets is there only if the hold is not plain. Scripts read it into a table `details` with the same names:
--   holds: how often a re-entrant hold was taken, 0 = it is not re-entrant
--   permits: of a semaphore, else 0
--   granted_at: time of the first grant
--   max_hold_ms: how long it may be held, 0 = as long as it is renewed
--   metadata: any bytes
--- @use lib/clock

-- An upgrade gives a hold a new token. The first token is kept in reader_holds, under this byte followed by the owner's name.
-- No owner's name begins with this byte. mark_known_to_owner also writes a first token.
local first_token_of = "\1"

-- Returns the mode. For an exclusive hold also token, ttl_ms, owner and whether it has details; for a semaphore taken and
-- limit.
local function parse_hold(hold)
  local letter, first, second, digit, owner = string.match(hold, "^(%l)(%d+) (%d+) (%d) (.*)$")
  local mode = letter == "x" and "exclusive" or letter == "s" and "shared" or "semaphore"
  return mode, first, second, owner, digit == "1"
end

-- Returns token, ttl_ms, and details if there are any.
local function parse_record(record)
  local token, ttl_ms, holds, permits, granted_at, max_hold_ms, metadata =
    string.match(record, "^(%d+) (%d+) (%d+) (%d+) (%d+) (%d+) (.*)$")
  if not token then
    return string.match(record, "^(%d+) (%d+)$")
  end
  local details = { holds = tonumber(holds), permits = tonumber(permits), granted_at = tonumber(granted_at) }
  details.max_hold_ms, details.metadata = tonumber(max_hold_ms), metadata
  return token, ttl_ms, details
end

local function print_record(token, ttl_ms, details)
  if not details then
    return token .. " " .. ttl_ms
  end
  local numbers = string.format(" %d %d %.0f %.0f ", details.holds, details.permits, details.granted_at, details.max_hold_ms)
  return token .. " " .. ttl_ms .. numbers .. details.metadata
end

-- When the lease of a shared hold ends; 0 if there is no such hold.
local function ends_of_reader(lock, owner)
  return tonumber(redis.call("ZSCORE", lock.readers, owner) or 0)
end

-- The current hold of an owner: nothing, or a table with mode, token, ttl_ms (of its lease) and details. It has first_token if
-- the hold was upgraded or marked, and was_exclusive if it is exclusive. Other holds have ends_at and now_ms, and those of a
-- semaphore taken and limit. Pass the table to write_hold to change the hold.
local function find_hold(lock, owner)
  local hold = redis.call("GET", lock.hold)
  if not hold then
    return
  end
  local mode, first, second, holder, has_details = parse_hold(hold)
  if mode == "exclusive" then
    if holder ~= owner then
      return
    end
    local own = { mode = mode, token = first, ttl_ms = second, was_exclusive = true }
    if has_details then
      local records = redis.call("HMGET", lock.reader_holds, owner, first_token_of .. owner)
      if records[1] then
        local _, _, details = parse_record(records[1])
        own.details = details
      end
      own.first_token = records[2] or nil
    end
    return own
  end
  local now_ms = redis_now_ms()
  local ends_at = ends_of_reader(lock, owner)
  local records = ends_at > now_ms and redis.call("HMGET", lock.reader_holds, owner, first_token_of .. owner)
  if records and records[1] then
    local token, ttl_ms, details = parse_record(records[1])
    local own = { mode = mode, token = token, ttl_ms = ttl_ms, details = details, ends_at = ends_at, now_ms = now_ms }
    own.first_token = records[2] or nil
    if mode == "semaphore" then
      own.taken, own.limit = tonumber(first), tonumber(second)
    end
    return own
  end
end

-- Whether this is the token of the hold that find_hold returned, or one that it had before an upgrade. Its owner may not know the
-- new token yet. The tokens of the owner's earlier and later holds are outside of this range.
local function has_token(own, token)
  local number = tonumber(token)
  return own.token == token or own.first_token and own.first_token - number <= 0 and number - own.token < 0
end

-- The state of a lock: mode (nil when it is free) and live, the number of holders; of a semaphore also taken and limit, in
-- permits.
local function state_of(lock, now_ms)
  local hold = redis.call("GET", lock.hold)
  if not hold then
    return { live = 0 }
  end
  local mode, taken, limit = parse_hold(hold)
  if mode == "exclusive" then
    return { mode = mode, live = 1 }
  end
  local live = redis.call("ZCOUNT", lock.readers, "(" .. now_ms, "+inf")
  if live == 0 then
    return { live = 0 }
  end
  if mode == "semaphore" then
    return { mode = mode, live = live, taken = tonumber(taken), limit = tonumber(limit) }
  end
  return { mode = mode, live = live }
end

-- When a lock becomes free if nobody renews or releases it; 0 when it is free now.
local function held_until(lock, now_ms)
  local hold = redis.call("GET", lock.hold)
  if not hold then
    return 0
  end
  if parse_hold(hold) == "exclusive" then
    return now_ms + math.max(redis.call("PTTL", lock.hold), 1)
  end
  local last = tonumber(redis.call("ZRANGE", lock.readers, -1, -1, "WITHSCORES")[2] or 0)
  return last > now_ms and last or 0
end

-- Removes at most `most` ended holds of a shared lock or a semaphore. Returns the number of permits that this frees. Each
-- permit is counted once, because its record is removed with it.
local function clear_ended(lock, now_ms, most)
  local ended, permits = redis.call("ZRANGEBYSCORE", lock.readers, "-inf", now_ms, "LIMIT", 0, most), 0
  for _, gone in ipairs(ended) do
    local record = redis.call("HGET", lock.reader_holds, gone) or ""
    permits = permits + (string.match(record, "^%d+ %d+ %d+ (%d+) ") or 0)
    redis.call("ZREM", lock.readers, gone)
    redis.call("HDEL", lock.reader_holds, gone, first_token_of .. gone)
  end
  return permits
end

-- Whether this many permits are free, given the result of state_of; always true unless a semaphore is held. If too few are
-- free, this function writes: it removes up to 1000 ended holds.
local function reclaim_permits(lock, state, permits, now_ms)
  if state.mode ~= "semaphore" or state.limit - state.taken >= permits then
    return true
  end
  local freed = clear_ended(lock, now_ms, 1000)
  if freed > 0 then
    state.taken = state.taken - freed
    redis.call("SET", lock.hold, "p" .. state.taken .. " " .. state.limit .. " 0 ", "KEEPTTL")
  end
  return state.limit - state.taken >= permits
end

local function write_first_token(lock, owner, first_token)
  if first_token then
    redis.call("HSET", lock.reader_holds, first_token_of .. owner, first_token)
  end
end

-- An owner that has upgraded a hold, or has released one of several entries, knows of the hold and relies on it. The withdrawal
-- of the request that began the hold must not end it then. In both cases the hold has a first token.
local function is_known_to_owner(own)
  return own.first_token ~= nil
end

local function mark_known_to_owner(lock, owner)
  local own = find_hold(lock, owner) -- nothing if the lease has ended while this script ran
  if own then
    write_first_token(lock, owner, own.first_token or own.token)
  end
end

local function write_exclusive(lock, owner, own)
  if not own.was_exclusive then
    redis.call("UNLINK", lock.readers, lock.reader_holds)
  end
  local head = "x" .. own.token .. " " .. own.ttl_ms
  local has_details = own.details or own.first_token
  redis.call("SET", lock.hold, head .. (has_details and " 1 " or " 0 ") .. owner, "PX", own.expires_in_ms)
  if has_details then
    redis.call("HSET", lock.reader_holds, owner, print_record(own.token, own.ttl_ms, own.details))
    write_first_token(lock, owner, own.first_token)
    redis.call("PEXPIRE", lock.reader_holds, own.expires_in_ms)
  end
end

-- All keys of a shared lock expire with its longest lease.
local function end_with_last_reader(lock)
  local last = redis.call("ZRANGE", lock.readers, -1, -1, "WITHSCORES")[2]
  redis.call("PEXPIREAT", lock.hold, last)
  redis.call("PEXPIREAT", lock.readers, last)
  redis.call("PEXPIREAT", lock.reader_holds, last)
end

-- Gives a lock to an owner, or changes the owner's hold. `own` is a table from find_hold, with expires_in_ms (until Redis ends
-- the hold) and now_ms, and the limit of a semaphore. The caller has checked that there is room. So holds in another mode or
-- with another limit have ended, and are removed.
local function write_hold(lock, owner, own)
  if own.mode == "exclusive" then
    return write_exclusive(lock, owner, own)
  end
  local before, mode, taken, limit = redis.call("GET", lock.hold), nil, nil, nil
  if before then
    mode, taken, limit = parse_hold(before)
  end
  local is_semaphore, is_over = own.mode == "semaphore", mode ~= own.mode
  if is_semaphore and not is_over then
    is_over = tonumber(limit) ~= own.limit or redis.call("ZCOUNT", lock.readers, "(" .. own.now_ms, "+inf") == 0
  end
  if is_over then
    redis.call("UNLINK", lock.readers, lock.reader_holds)
    mode, taken = nil, 0
  end
  if is_semaphore then
    local record = redis.call("HGET", lock.reader_holds, owner) or ""
    taken = taken - (string.match(record, "^%d+ %d+ %d+ (%d+) ") or 0) + own.details.permits
    redis.call("SET", lock.hold, "p" .. taken .. " " .. own.limit .. " 0 ")
  elseif mode then
    clear_ended(lock, own.now_ms, 100)
  else
    redis.call("SET", lock.hold, "s0 0 0 ")
  end
  local is_first = redis.call("HSET", lock.reader_holds, owner, print_record(own.token, own.ttl_ms, own.details)) == 1
  if not is_first and not own.ends_at and not own.first_token then
    redis.call("HDEL", lock.reader_holds, first_token_of .. owner) -- of an earlier hold whose lease ended
  end
  write_first_token(lock, owner, own.first_token)
  redis.call("ZADD", lock.readers, own.now_ms + own.expires_in_ms, owner)
  end_with_last_reader(lock)
end

-- Ends a hold that find_hold returned.
local function end_hold(lock, owner, own)
  if own.mode == "exclusive" then
    redis.call("DEL", lock.hold)
    if own.details or own.first_token then
      redis.call("UNLINK", lock.reader_holds)
    end
    return
  end
  redis.call("ZREM", lock.readers, owner)
  redis.call("HDEL", lock.reader_holds, owner, first_token_of .. owner)
  if redis.call("ZCOUNT", lock.readers, "(" .. own.now_ms, "+inf") == 0 then
    redis.call("UNLINK", lock.hold, lock.readers, lock.reader_holds)
  elseif own.mode == "semaphore" then
    redis.call("SET", lock.hold, "p" .. own.taken - own.details.permits .. " " .. own.limit .. " 0 ", "KEEPTTL")
  end
end

-- Releases a re-entrant hold once if it was taken more than once. Returns how often its owner still holds it.
local function release_once(lock, owner, own)
  local holds = own.details and own.details.holds or 0
  if holds > 1 then
    own.details.holds = holds - 1
    redis.call("HSET", lock.reader_holds, owner, print_record(own.token, own.ttl_ms, own.details))
    return holds - 1
  end
end
