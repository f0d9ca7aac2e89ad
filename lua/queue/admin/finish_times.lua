--- queue.finish_times: read the finish times of a page of finished messages, starting with those that expire last.
-- Promises: changes nothing.
-- KEYS: fence messages expiring
-- ARGV:
--   offset: number of messages to skip
--   limit: maximum number of messages, at most 1000
-- Replies:
--   OK ids:text[] jobs:bytes[] total: the ids, their packed job records with the finish times
--     (see queue/lib/storage/job_record), and the number of all finished messages
-- Complexity: O(log m + n) with m finished messages and n = limit
-- Retry: read-only
local Count = require("queue.lib.delivery.count")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")

local total = Count.finished(KEYS.expiring)
local count = math.min(ARGV.limit, 1000, total - ARGV.offset)
if count <= 0 then
  return { OK, {}, {}, total }
end
-- `expiring` is read from its highest score down. Skip the members above the finished messages (see queue/lib/storage/scores).
local first = redis.call("ZCOUNT", KEYS.expiring, Scores.cancelling_band, "+inf") + ARGV.offset
local ids, fields = redis.call("ZRANGE", KEYS.expiring, first, first + count - 1, "REV"), {}
for at, id in ipairs(ids) do
  fields[at] = Record.job_field .. id
end
local jobs = redis.call("HMGET", KEYS.messages, unpack(fields))
for at = 1, count do
  jobs[at] = jobs[at] or ""
end
return { OK, ids, jobs, total }
