--- queue.find_key_holder: find the job that waits for children while it holds the ordering key that a message needs.
-- Promises: changes nothing.
-- KEYS: fence messages keys_in_flight
-- ARGV:
--   id: id of the message
-- Replies:
--   OK holder?:text slots?: holder is the id of that job, if there is one. slots counts the used slots of the ordering key
-- Complexity: O(1)
-- Retry: read-only

-- Used to detect a deadlock in which a parent job holds an ordering key, and indirectly waits for a message that needs it.
-- queue.children records which parent holds each ordering key.
local Record = require("queue.lib.storage.record")

local waiting_member = redis.call("HGET", KEYS.messages, Record.member_field .. ARGV.id)
local key = waiting_member and Record.ordering_member_key(waiting_member)
local holder = key and redis.call("HGET", KEYS.messages, Record.key_holder_field .. key)
if not holder then
  return { OK }
end
local slots = tonumber(redis.call("HGET", KEYS.keys_in_flight, key) or 0)
return { OK, holder, slots }
