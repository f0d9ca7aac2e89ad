--- queue.left: read the remaining visibility timeout of a delivery.
-- Promises: changes nothing.
-- KEYS: fence messages inflight
-- ARGV:
--   id: id of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
-- Replies:
--   OK left_ms since_ms: remaining time of the visibility timeout, and time since the delivery
--   RECEIPT_EXPIRED (from queue/lib/delivery/receipt): refused: the visibility timeout has passed, or the delivery was nacked
-- Complexity: O(1)
-- Retry: read-only
local Clock = require("lib.clock")
local Receipt = require("queue.lib.delivery.receipt")
local Record = require("queue.lib.storage.record")

local queue = { messages = KEYS.messages, inflight = KEYS.inflight, now_ms = Clock.now_ms() }
local code, delivered, ends_at =
  Receipt.look_up(queue, ARGV.id, ARGV.delivery, ARGV.generation, Receipt.generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
return { OK, math.ceil(ends_at - queue.now_ms), queue.now_ms - Record.delivered_ms(delivered) }
