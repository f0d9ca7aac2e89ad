-- The fence check, which keeps a node with outdated knowledge away from the data.
--
-- Every partition stores a fence, the text "<generation>.<script set>". The generation is a number that the cluster raises
-- whenever Redis may have lost data, and the script set names the active version of the scripts. A node sends the fence that it
-- knows with each call, and the script begins by comparing the two.
-- Replies:
--   FENCE_STALE fence:text: another fence is installed
--   FENCE_MISSING: the fence is missing
local Fence = {}

-- Matches the generation in a fence.
Fence.generation_pattern = "^%d+"

-- Returns a refusal if the caller's `fence` is not the `installed` one, and nothing otherwise. Such a caller may be a deposed
-- leader, a node that was suspended during a change of generation, or a node with an old script set. The check runs before any
-- write, so the rest of a script can ignore these cases.
function Fence.refusal(installed, fence)
  if installed ~= fence then
    return installed and { FENCE_STALE, installed } or { FENCE_MISSING }
  end
end

return Fence
