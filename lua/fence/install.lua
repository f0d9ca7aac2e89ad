--- fence.install: replace a partition's fence by a newer one, raise its counters, and start a quarantine of its locks.
-- Promises: a fence is never replaced by one of an older generation, nor by one of another cluster, unless that cluster has
--   adopted this data. Neither a counter nor the layout ever goes down. A lost counter is restored only under a new
--   generation, with a higher value than it ever had. It works above maxmemory, because nothing could free memory without a fence.
-- KEYS: fence tokens versions cluster duty layout findings
-- ARGV:
--   fence: new fence, generation.script_set
--   floor: the first number of the generation's counters, generation * 2^36
--   cluster_id: id of the caller's cluster
--   adopted?: id of a cluster whose data the caller adopts, empty = none
--   quarantine_ms=0: length of the quarantine if the generation is new, ms; 0 = none
--   lost_ms: length of the quarantine if the fence or a counter is missing, ms; -1 = refuse in that case, because the caller
--     expects them to exist
--   layout=0: layout of the data that the new fence's script set writes, 0 = not known
--   jump_ms=0: how far the clock has jumped forwards, ms; a quarantine in progress ends that much later by this clock
-- Replies:
--   OK: the fence is installed
--   FENCE_STALE fence:text: a newer generation is installed, or the adopted cluster's generation is at least as high
--   FENCE_MISSING: the fence or a counter was lost under this same generation; install a higher generation
--   CLUSTER_FOREIGN cluster_id:text fence:text: the data belongs to another cluster
-- Complexity: O(1)

-- The leader calls this for each partition after the cluster has decided on a new generation or script set (see lib/fence). From
-- then on, calls with the old fence are refused. A new generation means that Redis may have lost data. So the counters of tokens
-- and cache versions jump above all earlier numbers, and no lock is granted during the quarantine (see lib/tokens).
local Fence = require("lib.fence")
local Memory = require("lib.memory")
local Tokens = require("lib.tokens")

local installed = redis.call("GET", KEYS.fence) or ""
local cluster = redis.call("GET", KEYS.cluster)
if cluster and cluster ~= ARGV.cluster_id and cluster ~= ARGV.adopted then
  return { CLUSTER_FOREIGN, cluster, installed }
end
local generation = tonumber(string.match(ARGV.fence, Fence.generation_pattern))
local installed_generation = tonumber(string.match(installed, Fence.generation_pattern) or 0)
local is_adopted = cluster and cluster ~= ARGV.cluster_id
if installed_generation > generation or (is_adopted and installed_generation == generation) then
  return { FENCE_STALE, installed }
end

local tokens, versions, floor = KEYS.tokens, KEYS.versions, ARGV.floor
-- Returns the counter, raised to `least` if it is missing or lower, and whether it was raised.
local function at_least(counter, least)
  if tonumber(counter or 0) < tonumber(least) then
    return least, true
  end
  return counter, false
end
local stored_tokens, last_version = redis.call("GET", tokens), redis.call("GET", versions)
local left_ms, quarantined_counter = Tokens.quarantine_left(stored_tokens, ARGV.jump_ms)
local token, is_token_low = at_least(quarantined_counter or stored_tokens, string.format("%.0f", floor + 1))
local version, is_version_low = at_least(last_version, floor)
local is_lost = installed == "" or not stored_tokens or not last_version
local lost_ms = tonumber(ARGV.lost_ms)
if is_lost and lost_ms < 0 then
  return { FENCE_MISSING }
end
if installed_generation == generation and (is_token_low or is_version_low) then
  return { FENCE_MISSING }
end

Memory.ignore_maxmemory(KEYS.fence)
if installed_generation < generation then
  redis.call("SET", versions, version)
  -- Forget the partition owner (see lib/duty). An assignment from another cluster or from a backup may have a higher number than
  -- any of this cluster, and would block them all. Deleting it is safe, because a node with the new fence knows every earlier
  -- assignment.
  redis.call("DEL", KEYS.duty, KEYS.findings)
  -- A quarantine in progress protects leases of still older generations, so it is never shortened here.
  local quarantine_ms = math.max(left_ms or 0, tonumber(ARGV.quarantine_ms), is_lost and lost_ms or 0)
  if quarantine_ms > 0 then
    Tokens.begin_quarantine(tokens, quarantine_ms, token)
  else
    redis.call("SET", tokens, token)
  end
end
if tonumber(ARGV.layout) > tonumber(redis.call("GET", KEYS.layout) or 0) then
  redis.call("SET", KEYS.layout, ARGV.layout)
end
redis.call("SET", KEYS.cluster, ARGV.cluster_id)
redis.call("SET", KEYS.fence, ARGV.fence)
return { OK }
