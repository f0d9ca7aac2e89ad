--- fence.record_finding: record why a partition lacks the fence of a generation, so that no leader reports that as a loss.
-- Promises: nothing is recorded once that fence is installed, and fence.install deletes the records. It works above maxmemory.
-- KEYS: fence findings
-- ARGV:
--   fence: any fence of the generation that will be proposed
--   finding: what the leader found in the partition, opaque bytes
-- Replies:
--   OK: the finding is recorded, or the fence is already installed
-- Complexity: O(1)

-- The leader calls this before it proposes a new generation (see lib/fence). If it fails before it has installed the new fence,
-- the next leader finds an outdated fence, which looks like a further loss of data. The finding shows that nothing was lost
-- since. See simpul_server/decisions/generations/stored_findings.py.
local Fence = require("lib.fence")
local Memory = require("lib.memory")

local installed = redis.call("GET", KEYS.fence) or ""
local installed_generation = tonumber(string.match(installed, Fence.generation_pattern) or 0)
if installed_generation < tonumber(string.match(ARGV.fence, Fence.generation_pattern)) then
  Memory.ignore_maxmemory(KEYS.fence)
  redis.call("HSET", KEYS.findings, ARGV.finding, "")
end
return { OK }
