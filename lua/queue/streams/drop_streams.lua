--- queue.drop_streams: delete the streams of jobs that a purge has removed.
-- Promises: the stream of a new job with the same id stays.
-- KEYS: fence messages job_stream+
-- ARGV:
--   id+: of the job of each stream
-- Replies:
--   OK: they are deleted
-- Complexity: O(n) with n streams, at most 1000
-- Retry: always safe
local Limits = require("limits")
local JobRecord = require("queue.lib.storage.job_record")

for offset = 0, math.min(#ARGV - FIRST.id, Limits.queue_move_max - 1) do
  if not JobRecord.read(KEYS.messages, ARGV[FIRST.id + offset]).has_stream then
    redis.call("UNLINK", KEYS[FIRST.job_stream + offset])
  end
end
return { OK }
