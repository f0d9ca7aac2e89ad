-- Ensures that only one node, the partition owner, runs a partition's background tasks.
--
-- The leader assigns partitions to nodes, and each assignment has a higher number than the one before. The Redis key `duty`
-- stores the latest assignment that was used, as "<assignment> <node>". So a node that was replaced is refused before it learns
-- of that.
-- Replies:
--   DUTY_STALE duty:text: a newer assignment has taken over the partition
local Duty = {}

-- Returns DUTY_STALE if the node is no longer the partition owner, and nothing otherwise. A node with a newer assignment than the
-- stored one is accepted, which is how it takes the partition over.
function Duty.refusal(duty, assignment, node)
  local stored_duty = redis.call("GET", duty) or "0 "
  if stored_duty ~= assignment .. " " .. node and tonumber(string.match(stored_duty, "^%d+")) >= tonumber(assignment) then
    return { DUTY_STALE, stored_duty }
  end
end

-- Records the node as the partition owner. Call this only if Duty.refusal has returned nothing.
function Duty.take(duty, assignment, node)
  redis.call("SET", duty, assignment .. " " .. node)
end

return Duty
