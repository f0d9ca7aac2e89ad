--- queue.read_stream: read a page of the output that a job has stored with queue.emit.
-- Promises: changes nothing. The entries and the job's state are read atomically, so a reader that sees the end has missed
--   nothing.
-- KEYS: fence settings messages dead job_stream+
-- ARGV:
--   id: id of the message
--   first?: id of the first entry to return. If there is no such entry, the page begins with the oldest
--   bytes_max?: approximate limit on the bytes to return; empty = no limit
-- Replies:
--   OK ended:text is_kept may_have_emitted is_full entries[id:text offset:digits is_gap has_more batch:bytes]: ended is the
--     job's final state, or empty. is_kept = 1 if the job is kept after it ends. is_full = 1 if the page is full, so more
--     entries may follow. The other values are described in queue/lib/storage/job_stream
--   MESSAGE_UNKNOWN: there is no such message
-- Complexity: O(log e + b) with e entries, and b bytes in at most 100 of them, about 1 MiB at most
-- Retry: read-only
local JobRecord = require("queue.lib.storage.job_record")
local JobStream = require("queue.lib.storage.job_stream")

local id, stream, page_max = ARGV.id, KEYS[FIRST.job_stream], 100
local job = JobRecord.read(KEYS.messages, id)
if not job.has_stream and redis.call("HEXISTS", KEYS.messages, id) == 0 then
  return { MESSAGE_UNKNOWN }
end
local entries, is_full = {}, false
if job.has_stream then
  entries, is_full = JobStream.page(stream, ARGV.first, page_max, tonumber(ARGV.bytes_max))
end
local ended = job.state or redis.call("ZSCORE", KEYS.dead, id) and "dead" or ""
local is_kept = JobStream.keep_ms(KEYS.settings, job) > 0
local reply = { OK, ended, is_kept and 1 or 0, JobStream.may_have_emitted(job) and 1 or 0, is_full and 1 or 0 }
for _, entry in ipairs(entries) do
  for _, value in ipairs({ entry.id, entry.from, entry.is_gap and 1 or 0, entry.has_more and 1 or 0, entry.batch }) do
    reply[#reply + 1] = value
  end
end
return reply
