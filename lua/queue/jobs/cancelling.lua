--- queue.cancelling: list the messages that a consumer has in flight and has been asked to cancel.
-- Promises: changes nothing. A message is listed until its delivery has ended.
-- KEYS: fence settings expiring shared?
-- ARGV:
--   consumer: name of the consumer
-- Replies:
--   OK ids:text[]: the first 1000
-- Complexity: O(log m + n) with m messages that expire or are kept, and n listed
-- Retry: read-only
local Limits = require("limits")
local Queue = require("queue.lib.storage.queue")
local Scores = require("queue.lib.storage.scores")

local refusal = Queue.refuse_keys(redis.call("GET", KEYS.settings), true, KEYS.shared)
if refusal then
  return refusal
end
-- queue.cancel adds such a message to `expiring`, with a score that is derived from the consumer's name.
local score = Scores.cancelling_score(ARGV.consumer)
return { OK, unpack(redis.call("ZRANGEBYSCORE", KEYS.expiring, score, score, "LIMIT", 0, Limits.consume_batch_max)) }
