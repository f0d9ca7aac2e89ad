-- Computes how long a lease lasts for its holder and in Redis, and for how long a hold may be renewed.
--
-- Each clock may run up to 1 % slow or fast (CLOCK_DRIFT_MAX in simpul_server/limits.py). A lease must not expire in Redis while
-- its holder relies on it, even if the holder's clock is slow and that of Redis is fast. So Redis keeps it about 2 % longer.
local Lease = {}

-- The lowest and the highest speed of a clock, in percent.
Lease.slow, Lease.fast = 99, 101

-- How long Redis keeps a lease that lasts ttl_ms for its holder.
function Lease.redis_ms(ttl_ms)
  return math.ceil(ttl_ms * Lease.fast / Lease.slow)
end

-- How long a holder may rely on a lease that Redis keeps for another left_ms.
function Lease.client_ms(left_ms)
  return math.floor(left_ms * Lease.slow / Lease.fast)
end

-- How long Redis still keeps the hold that Hold.find returned.
function Lease.left_ms(lock, own)
  return own.ends_at and own.ends_at - own.now_ms or redis.call("PTTL", lock.hold)
end

-- What is left of a hold's maximum hold time in ms, or infinity if it has none. `details` (see lock/lib/hold) may be nil.
function Lease.hold_left(details, now_ms)
  return details and details.max_hold_ms > 0 and details.granted_at + details.max_hold_ms - now_ms or math.huge
end

-- Lease.hold_left as a value for a reply: 0 if there is no limit, and otherwise at least 1.
function Lease.hold_left_reply(details, now_ms)
  return details and details.max_hold_ms > 0 and math.max(1, Lease.hold_left(details, now_ms)) or 0
end

-- Extends the lease in `own` to ttl_ms from now, or to the end of the maximum hold time if that comes first. It never shortens
-- the lease, so a delayed renewal cannot undo a later one. own.ttl_ms keeps the longest lease so far, which is the default for
-- renewals. Call ChangeHold.write afterwards to store the hold.
function Lease.extend(lock, own, ttl_ms, now_ms)
  local lease_ms = math.min(ttl_ms, Lease.hold_left(own.details, now_ms))
  -- If the new lease is the longest so far, it cannot end before the current one, so the remaining time need not be read.
  local left_ms = lease_ms - own.ttl_ms >= 0 and 0 or Lease.left_ms(lock, own)
  own.expires_in_ms = math.max(Lease.redis_ms(lease_ms), left_ms, 1)
  own.ttl_ms, own.now_ms = math.max(own.ttl_ms, ttl_ms), now_ms
end

return Lease
