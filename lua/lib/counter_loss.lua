-- Detects that Redis has lost one of a partition's two counters, which issue fencing tokens and cache versions.
--
-- Both must only increase. Whenever Redis may have lost data, the cluster begins a new generation (see lib/fence), and the
-- counters restart at the generation's number times 2^36. So every number issued after a loss is higher than all numbers before
-- it.
local Fence = require("lib.fence")

local CounterLoss = {}

CounterLoss.counts_per_generation = 68719476736

-- The number at which the counters start in the generation of this fence.
function CounterLoss.first_count(fence)
  return string.match(fence, Fence.generation_pattern) * CounterLoss.counts_per_generation
end

-- Whether the counter is missing, or is below the first number of this generation. Such a counter was evicted or deleted, and
-- incrementing it would issue numbers a second time.
function CounterLoss.is_lost(counter, fence)
  return not counter or counter - CounterLoss.first_count(fence) < 0
end

return CounterLoss
