-- The stored format of a lock's holds, and the functions that read it. A hold is one owner's possession of a lock, from the grant
-- until its release or the end of its lease. `lock` is a table with the lock's Redis keys: hold, readers and reader_holds.
--
-- The Redis key `hold` is a string that expires with the last lease. So a free lock is an absent key, and acquiring it needs no
-- clock. Most holds are "plain", which means exclusive and without options, and have no other key. With the token 17 and a lease
-- of 30 s, Alice's plain hold is "x17 30000 0 alice". The string has one of three forms, whose unused fields are 0 or empty:
--   x<token> <ttl_ms> <has_record> <owner>  exclusive. has_record is 1 if the hold has options, which are in reader_holds, else 0
--   s0 0 0                                  shared
--   p<taken> <limit> 0                      a semaphore. `taken` counts permits, including those of expired holds not yet removed
--
-- The holders of a shared lock or a semaphore are called readers. The sorted set `readers` has their owners, scored by the end of
-- the lease. The hash `reader_holds` has a record for each reader, and for an exclusive holder with options:
--   <token> <ttl_ms>[ <holds> <permits> <granted_at> <max_hold_ms> <metadata>]
-- ttl_ms is the longest lease that the hold was given. The part in brackets exists only for a hold with options. Scripts read it
-- into a table `details`, so "with details" below means "with options":
--   holds        the count of a re-entrant hold: its acquires minus its releases. 0 = it is not re-entrant
--   permits      how many permits of a semaphore it has, else 0
--   granted_at   the time of the first grant
--   max_hold_ms  how long it may be held in all, 0 = as long as it is renewed
--   metadata     any bytes
local Clock = require("lib.clock")
local EvictionGuard = require("lock.lib.eviction_guard")

local Hold = {}

-- The parts of the string in `hold`. Fast paths build and match it with these constants, which cost less than a function.
Hold.exclusive_prefix, Hold.semaphore_prefix = "x", "p"
Hold.without_details, Hold.with_details = " 0 ", " 1 "
Hold.shared_value = "s0 0 0 "
-- Builds an exclusive hold from a numeric token and the text that follows the token.
Hold.exclusive_format = "x%.0f%s"
-- Captures token, ttl_ms and owner of a plain hold.
Hold.plain_pattern = "^x(%d+) (%d+) 0 (.*)$"
-- Captures only token and owner.
Hold.plain_holder_pattern = "^x(%d+) %d+ 0 (.*)$"

-- Each captures one value of a record in reader_holds.
Hold.record_token_pattern = "^%d+"
Hold.record_permits_pattern = "^%d+ %d+ %d+ (%d+) "
-- Stands in for a record that Redis has evicted.
Hold.evicted_record = "0 0"

-- Parses the string in `hold`, and returns the mode, its two numbers, the owner and has_record. The numbers are token and ttl_ms
-- for an exclusive hold, and taken and limit for a semaphore.
function Hold.parse(hold)
  local letter, first, second, has_record, owner = string.match(hold, "^(%l)(%d+) (%d+) (%d) (.*)$")
  local mode = letter == Hold.exclusive_prefix and "exclusive" or letter == "s" and "shared" or "semaphore"
  return mode, first, second, owner, has_record == "1"
end

-- Parses a record of reader_holds. Returns token, ttl_ms, and details if there are any.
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

-- The time at which the owner's lease on a shared lock or a semaphore ends, or 0 if it has none.
function Hold.ends_of_reader(lock, owner)
  return tonumber(redis.call("ZSCORE", lock.readers, owner) or 0)
end

-- This max_hold_ms marks an unconfirmed hold: one that was restored after a loss of data, but may have ended. Such a hold blocks
-- other requests, and cannot be renewed or re-entered.
Hold.unconfirmed_ms = 1

-- The field `first_token_of .. owner` of reader_holds keeps a hold's original token when an upgrade gives it a new one. Its
-- presence also shows that the owner knows of the hold, so a partial release sets it too (see Hold.is_known_to_owner). No owner
-- begins with this byte.
Hold.first_token_of = "\1"

-- The field `exits_of .. owner` has "<exits> <last_release>" for a partly released re-entrant hold: the number of releases, and
-- the fingerprint of the last release request. Unlike `holds`, `exits` only increases, so after a loss of data it shows which of
-- two states is newer.
Hold.exits_of = "\2"

-- Reads first_token, exits and last_release into `own`. Returns the owner's record, or false if there is none.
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

-- Returns the owner's current hold, or nothing. Scripts call this table `own`, as the owner's own hold. Its fields are:
--   mode, token, ttl_ms        always
--   details                    if it has any
--   first_token                if it was upgraded or partly released
--   exits, last_release        if it was partly released
--   was_exclusive, has_record  if it is exclusive. was_exclusive says how it is stored, even after a script has changed `mode`
--   ends_at, now_ms            if it is not exclusive
--   taken, limit               if the lock is a semaphore
function Hold.find(lock, owner)
  local hold = redis.call("GET", lock.hold)
  if not hold then
    return
  end
  local mode, first, second, holder, has_record = Hold.parse(hold)
  if mode == "exclusive" then
    if holder ~= owner then
      return
    end
    local own = { mode = mode, token = first, ttl_ms = second, was_exclusive = true, has_record = has_record }
    if has_record then
      local record = read_fields(lock, owner, own)
      if not record then
        -- Redis has evicted the record. Without its re-entrant count, the hold must be treated as lost.
        return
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

-- Whether `token` identifies this hold. A token from before an upgrade counts too, because the owner may not have received the
-- new one yet. The tokens of the owner's earlier and later holds are outside the range from first_token to token.
function Hold.has_token(own, token)
  if own.token == token then
    return true
  end
  return own.first_token and tonumber(own.first_token) <= tonumber(token) and tonumber(token) < tonumber(own.token)
end

-- Returns a table with the lock's `mode` (nil if it is free) and `live`, its number of holders. A semaphore also has `taken` and
-- `limit`, in permits. A lock whose holds Redis has evicted is reported as exclusive, so that nobody is granted it, and has
-- `evicted_until`.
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

-- The time at which the last stored hold ends, or 0 if there is none. Unlike Hold.held_until, this ignores evicted holds.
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

-- The time at which the lock becomes free if nobody renews or releases it, or 0 if it is free now.
function Hold.held_until(lock, now_ms)
  return EvictionGuard.evicted_until(lock, now_ms) or Hold.last_hold_ends_at(lock, now_ms)
end

-- Whether the owner has shown that it knows of the hold, by upgrading or partly releasing it. Both set first_token. lock.withdraw
-- must not end such a hold, even if the response to the original acquire was lost.
function Hold.is_known_to_owner(own)
  return own.first_token ~= nil
end

return Hold
