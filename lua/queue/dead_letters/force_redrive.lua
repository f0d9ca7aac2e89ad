--- queue.force_redrive: make dead letters ready, including those that queue.kick skips to protect newer work.
-- Promises: as for queue.kick with the state dead. Overtaken letters, those without a position in their ordering key, and those
--   of unread signals return too.
-- KEYS: fence outcome queue
-- ARGV:
--   max: as in queue.kick
--   leaves_sent?: as in queue.kick
--   offset=0: as in queue.kick
--   restart?: as in queue.kick
--   id?+: id of a message, empty = use max
-- Replies:
--   OK (from queue/lib/delivery/kick): how many messages became ready, and which letters stay
-- Complexity: O(n log m) with n messages, at most 1000, and m dead letters

-- This is a script of its own because queue.kick ends with arguments that repeat, so it has no position for another.
local Idempotency = require("lib.idempotency")
local Kick = require("queue.lib.delivery.kick")
local Queue = require("queue.lib.storage.queue")

local queue, early_reply = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
early_reply = early_reply or Idempotency.find_outcome(KEYS.outcome, ARGV.fingerprint)
if early_reply then
  return early_reply
end
local reply = Kick.run(queue, {
  are_dead = true,
  ids = Kick.ids_in(ARGV, FIRST.id),
  max = ARGV.max,
  offset = ARGV.offset,
  leaves_sent = ARGV.leaves_sent == "1",
  restarts = ARGV.restart == "1",
  forces = true,
})
return Idempotency.keep_outcome(KEYS.outcome, ARGV.fingerprint, ARGV.keep_ms, reply)
