--- queue.find_parent: find the parent of a child job. For a cleanup, find the parent of the job that the cleanup undoes.
-- Promises: changes nothing. If an import has made several copies of the parent, any one of them is returned.
-- KEYS: fence messages
-- ARGV:
--   id: id of the child job or the cleanup
-- Replies:
--   OK is_cleanup queue?:text id?:text is_awaited?: is_cleanup = 1 if the message is a cleanup. queue and id name the parent,
--     if there is one. is_awaited = 1 if the parent waits for this cleanup
-- Complexity: O(1)
-- Retry: read-only

-- A node calls this script repeatedly to walk up a job's ancestors. A child's id is made of the stem, a prefix that all
-- children of the step share, and the child's index. The stem also names the children's batch, which records their parent
-- (see queue/lib/steps/children).
--
-- A cleanup is a message that a job stores with queue.on_failure, and that is released into the queue if the job fails.
local ChildChecks = require("queue.lib.steps.child_checks")
local Children = require("queue.lib.steps.children")
local JobRecord = require("queue.lib.storage.job_record")
local Record = require("queue.lib.storage.record")

local job = JobRecord.read(KEYS.messages, ARGV.id)
local child, is_cleanup = job.cleanup_of or ARGV.id, job.cleanup_of and 1 or 0
local stem = Children.is_child_id(child) and string.sub(child, 1, ChildChecks.stem_bytes)
local batch = stem and Record.read_packed(KEYS.messages, Record.batch_field .. stem) or {}
local parent = next(batch.parents or {})
if not parent then
  return { OK, is_cleanup }
end
local parent_queue, parent_id = Children.parse_parent(parent)
return { OK, is_cleanup, parent_queue, parent_id, job.is_awaited and 1 or 0 }
