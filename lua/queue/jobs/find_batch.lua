--- queue.find_batch: count the members of a batch.
-- Promises: changes nothing.
-- KEYS: fence messages
-- ARGV:
--   name: id of the batch
-- Replies:
--   OK total pending failed then_id:text stem?:text digest?:text positions?: total counts all members, pending those that have
--     not ended, and failed those that ended without an acknowledgement. then_id is the final message's id, empty while the
--     batch is open. A batch with a chosen id also has a stem, a digest and the number of positions handled (see queue.batch)
--   BATCH_UNKNOWN: there is no such batch
-- Complexity: O(1)
-- Retry: read-only
local Record = require("queue.lib.storage.record")

local batch = Record.read_packed(KEYS.messages, Record.batch_field .. ARGV.name)
if not batch.total then
  return { BATCH_UNKNOWN }
end
return {
  OK, batch.total, batch.pending, batch.failed, batch.then_id or "", batch.stem or "", batch.digest or "", batch.positions or 0,
}
