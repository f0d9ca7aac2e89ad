-- What cache.put_combined and cache.increment_combined share. Each serves several calls, which may be in different partitions.
local CounterLoss = require("lib.counter_loss")
local Fence = require("lib.fence")

local CombinedWrites = {}

-- Each call has the Redis keys entry_fence, entry_versions, entry_names and entry.
CombinedWrites.keys_per_call = 4

-- Checks the fence and the version counter of every call's partition, with one MGET. Those of the first call are keys[fence_at]
-- and keys[versions_at]. Returns a refusal, or else nil and a list with each call's counter.
function CombinedWrites.check_partitions(keys, fence_at, versions_at, fence)
  local guard_keys, count = {}, 0
  for offset = 0, #keys - versions_at, CombinedWrites.keys_per_call do
    count = count + 1
    guard_keys[2 * count - 1], guard_keys[2 * count] = keys[fence_at + offset], keys[versions_at + offset]
  end
  local guards, first_count, counters = redis.call("MGET", unpack(guard_keys)), CounterLoss.first_count(fence), {}
  for number = 1, count do
    local installed, counter = guards[2 * number - 1], guards[2 * number]
    if installed ~= fence then
      return Fence.refusal(installed, fence)
    end
    -- This inlines CounterLoss.is_lost.
    if not counter or counter - first_count < 0 then
      return { FENCE_MISSING }
    end
    counters[number] = counter
  end
  return nil, counters
end

return CombinedWrites
