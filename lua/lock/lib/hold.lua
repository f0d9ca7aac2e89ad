-- The holds of a lock, and how they are read. Functions take a lock as a table with its keys: hold, readers, reader_holds.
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
local Clock = require("lib.clock")
local EvictionGuard = require("lock.lib.eviction_guard")

local Hold = {}

-- The parts of the key `hold`. Fast paths build and match it with these constants, which cost less than a function. A hold is
-- plain if it is exclusive and has no details.
Hold.exclusive_prefix, Hold.semaphore_prefix = "x", "p"
Hold.without_details, Hold.with_details = " 0 ", " 1 "
Hold.shared_value = "s0 0 0 "
-- Formats a token that is a number, and the text that follows it.
Hold.exclusive_format = "x%.0f%s"
-- Captures token, ttl_ms and owner of a plain hold.
Hold.plain_pattern = "^x(%d+) (%d+) 0 (.*)$"
-- Captures only token and owner.
Hold.plain_holder_pattern = "^x(%d+) %d+ 0 (.*)$"

-- Each captures one value of a record in reader_holds.
Hold.record_token_pattern = "^%d+"
Hold.record_permits_pattern = "^%d+ %d+ %d+ (%d+) "
-- Takes the place of a record that Redis has evicted.
Hold.evicted_record = "0 0"

-- The max_hold_ms of a restored hold that may have ended. It only keeps others out, and cannot be renewed or taken again.
Hold.in_doubt_ms = 1

-- An upgrade gives a hold a new token. The first token is kept in reader_holds, under this byte followed by the owner's name.
-- No owner's name begins with this byte. A hold that was released once also has a first token.
Hold.first_token_of = "\1"

-- A re-entrant hold that was released has "<exits> <last_release>" under this byte: how often it was released, and the
-- fingerprint of the request that did so last. Unlike `holds`, these only increase, so they show which of two states is newer.
Hold.exits_of = "\2"

-- Reads an owner's fields in reader_holds into `own`, and returns its record.
local function read_fields(lock, owner, own)
  local fields = redis.call("HMGET", lock.reader_holds, owner, Hold.first_token_of .. owner, Hold.exits_of .. owner)
  local record, first_token, releases = fields[1], fields[2], fields[3]
  own.first_token = first_token or nil
  if releases then
    local exits, last_release = string.match(releases, "^(%d+) (.*)$")
    own.exits, own.last_release = tonumber(exits), last_release
  end
  return record
end

-- Returns the mode. For an exclusive hold also token, ttl_ms, owner and whether it has details; for a semaphore taken and
-- limit.
function Hold.parse(hold)
  local letter, first, second, digit, owner = string.match(hold, "^(%l)(%d+) (%d+) (%d) (.*)$")
  local mode = letter == Hold.exclusive_prefix and "exclusive" or letter == "s" and "shared" or "semaphore"
  return mode, first, second, owner, digit == "1"
end

-- Returns token, ttl_ms, and details if there are any.
function Hold.parse_record(record)
  local token, ttl_ms, holds, permits, granted_at, max_hold_ms, metadata =
    string.match(record, "^(%d+) (%d+) (%d+) (%d+) (%d+) (%d+) (.*)$")
  if not token then
    return string.match(record, "^(%d+) (%d+)$")
  end
  local details = {
    holds = tonumber(holds),
    permits = tonumber(permits),
    granted_at = tonumber(granted_at),
    max_hold_ms = tonumber(max_hold_ms),
    metadata = metadata,
  }
  return token, ttl_ms, details
end

function Hold.format_record(token, ttl_ms, details)
  if not details then
    return token .. " " .. ttl_ms
  end
  local numbers = string.format(" %d %d %.0f %.0f ", details.holds, details.permits, details.granted_at, details.max_hold_ms)
  return token .. " " .. ttl_ms .. numbers .. details.metadata
end

-- When the lease of a shared hold ends; 0 if there is no such hold.
function Hold.ends_of_reader(lock, owner)
  return tonumber(redis.call("ZSCORE", lock.readers, owner) or 0)
end

-- The current hold of an owner: nothing, or a table that ChangeHold.write takes. Its fields:
--   mode, token, ttl_ms        always
--   details                    if it has any
--   first_token                if it was upgraded, or released once
--   exits, last_release        if it was released once
--   was_exclusive, has_record  if it is exclusive; has_record: it has fields in reader_holds
--   ends_at, now_ms            if it is not exclusive
--   taken, limit               of a semaphore
function Hold.find(lock, owner)
  local hold = redis.call("GET", lock.hold)
  if not hold then
    return
  end
  local mode, first, second, holder, has_details = Hold.parse(hold)
  if mode == "exclusive" then
    if holder ~= owner then
      return
    end
    local own = { mode = mode, token = first, ttl_ms = second, was_exclusive = true, has_record = has_details }
    if has_details then
      local record = read_fields(lock, owner, own)
      if not record then
        return -- it was evicted, and with it the count of the hold
      end
      local _, _, details = Hold.parse_record(record)
      own.details = details
    end
    return own
  end
  local now_ms = Clock.now_ms()
  local own = { mode = mode, ends_at = Hold.ends_of_reader(lock, owner), now_ms = now_ms }
  local record = own.ends_at > now_ms and read_fields(lock, owner, own)
  if record then
    own.token, own.ttl_ms, own.details = Hold.parse_record(record)
    if mode == "semaphore" then
      own.taken, own.limit = tonumber(first), tonumber(second)
    end
    return own
  end
end

-- Whether this is the token of the hold that Hold.find returned, or one that it had before an upgrade. Its owner may not know the
-- new token yet. The tokens of the owner's earlier and later holds are outside of this range.
function Hold.has_token(own, token)
  if own.token == token then
    return true
  end
  return own.first_token and tonumber(own.first_token) <= tonumber(token) and tonumber(token) < tonumber(own.token)
end

-- The state of a lock: mode (nil when it is free) and live, the number of holders; of a semaphore also taken and limit, in
-- permits. A lock whose holds were evicted counts as exclusive, and has evicted_until.
function Hold.state_of(lock, now_ms)
  local evicted = EvictionGuard.evicted_until(lock, now_ms)
  if evicted then
    return { mode = "exclusive", live = 1, evicted_until = evicted }
  end
  local hold = redis.call("GET", lock.hold)
  if not hold then
    return { live = 0 }
  end
  local mode, taken, limit = Hold.parse(hold)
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

-- When the last hold ends that Redis has; 0 if it has none.
function Hold.last_hold_ends_at(lock, now_ms)
  local hold = redis.call("GET", lock.hold)
  if not hold then
    return 0
  end
  if Hold.parse(hold) == "exclusive" then
    return now_ms + math.max(redis.call("PTTL", lock.hold), 1)
  end
  local last = tonumber(redis.call("ZRANGE", lock.readers, -1, -1, "WITHSCORES")[2] or 0)
  return last > now_ms and last or 0
end

-- When a lock becomes free if nobody renews or releases it; 0 when it is free now.
function Hold.held_until(lock, now_ms)
  return EvictionGuard.evicted_until(lock, now_ms) or Hold.last_hold_ends_at(lock, now_ms)
end

-- An owner that has upgraded a hold, or has released one of several entries, knows of the hold and relies on it. The withdrawal
-- of the request that began the hold must not end it then. In both cases the hold has a first token.
function Hold.is_known_to_owner(own)
  return own.first_token ~= nil
end

return Hold
