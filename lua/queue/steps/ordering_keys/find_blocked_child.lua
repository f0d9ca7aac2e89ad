--- queue.find_blocked_child: find a child that waits for an ordering key, while the job that holds it waits for children.
-- Promises: changes nothing. A child that waits behind one of its siblings is not reported.
-- KEYS: fence messages keys_in_flight
-- ARGV:
--   stem: common prefix of the children's ids
--   offset: the number of children before this page
--   at_once?: 1 = search even if the wait is not overdue yet
-- Replies:
--   OK next id?:text key?:text holder?:text slots? is_overdue?: next is the offset of the next page, 0 = none. id and key are
--     the child and its ordering key. holder is the job that holds the ordering key, and slots counts its used slots.
--     is_overdue = 1 if the children have been awaited for a minute
-- Complexity: O(n) with n children, at most 1000
-- Retry: read-only

-- Used to detect a deadlock. By default, a parent job keeps its ordering key while it waits for children, so a descendant that
-- needs the same ordering key may never start. This script finds such a child, and the node reports it if the wait is overdue. If
-- the child runs for a cleanup, the node may also end the wait for that cleanup (see
-- simpul_server/queue/steps/cleanup_deadlocks.py).
--
-- A child's id is made of the stem, a prefix that all children of the step share, and the child's index.
local Clock = require("lib.clock")
local Limits = require("limits")
local ChildChecks = require("queue.lib.steps.child_checks")
local Children = require("queue.lib.steps.children")
local Record = require("queue.lib.storage.record")

local page_max, no_next_page = 1000, 0
local batch = Record.read_packed(KEYS.messages, Record.batch_field .. ARGV.stem)
local is_overdue = batch.parents and Clock.now_ms() - batch[Children.opened_at] >= Limits.deadlock_suspected_ms
if not batch.parents or not is_overdue and ARGV.at_once ~= "1" then
  return { OK, no_next_page }
end
local next_offset = math.min(ARGV.offset + page_max, batch.positions)
for index = tonumber(ARGV.offset), next_offset - 1 do
  local id = Children.child_id(ARGV.stem, index)
  local waiting_member = redis.call("HGET", KEYS.messages, Record.member_field .. id)
  local key = waiting_member and Record.ordering_member_key(waiting_member)
  local holder = key and redis.call("HGET", KEYS.messages, Record.key_holder_field .. key)
  if holder and string.sub(holder, 1, ChildChecks.stem_bytes) ~= ARGV.stem then
    local slots = tonumber(redis.call("HGET", KEYS.keys_in_flight, key) or 0)
    return { OK, no_next_page, id, key, holder, slots, is_overdue and 1 or 0 }
  end
end
return { OK, next_offset < batch.positions and next_offset or no_next_page }
