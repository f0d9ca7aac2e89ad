--- fence.check: check that a partition has the fence that the cluster decided on, and return its remaining quarantine.
-- Promises: changes nothing.
-- KEYS: fence tokens versions cluster
-- ARGV:
--   fence: the fence that should be installed, generation.script_set
--   cluster_id: id of the caller's cluster
-- Replies:
--   OK left_ms: the fence is installed. left_ms is the remaining time of the quarantine, -1 = there is none
--   FENCE_STALE fence:text: another fence is installed
--   FENCE_MISSING: the fence or a counter is missing
--   CLUSTER_FOREIGN cluster_id:text fence:text: the data belongs to another cluster
-- Complexity: O(1)
-- Retry: read-only

-- The leader calls this to detect that Redis has lost data, or has the data of another cluster. lib/fence explains the fence, and
-- lib/tokens the quarantine.
local CounterLoss = require("lib.counter_loss")
local Tokens = require("lib.tokens")

local installed = redis.call("GET", KEYS.fence)
local cluster = redis.call("GET", KEYS.cluster)
if cluster and cluster ~= ARGV.cluster_id then
  return { CLUSTER_FOREIGN, cluster, installed or "" }
end
if not installed then
  return { FENCE_MISSING }
end
if CounterLoss.first_count(installed) > CounterLoss.first_count(ARGV.fence) then
  return { FENCE_STALE, installed }
end

local stored = redis.call("GET", KEYS.tokens)
local left_ms, counter = Tokens.quarantine_left(stored)
if CounterLoss.is_lost(counter or stored, installed) or CounterLoss.is_lost(redis.call("GET", KEYS.versions), installed) then
  return { FENCE_MISSING }
end
return installed == ARGV.fence and { OK, left_ms or Tokens.no_quarantine } or { FENCE_STALE, installed }
