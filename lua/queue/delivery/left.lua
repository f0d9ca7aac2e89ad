--- queue.left: say how much of its visibility timeout a delivery has left.
-- Promises: changes nothing.
-- KEYS: fence messages inflight
-- ARGV:
--   id: of the message
--   delivery: attempt and time of its delivery
--   generation: generation of its delivery
-- Replies:
--   OK left_ms since_ms: remaining time of the visibility timeout, and time since the delivery
-- Complexity: O(1)
-- Retry: read-only
--- @use lib/clock, queue/lib/delivery/receipt, queue/lib/storage/record
local queue = { messages = KEYS.messages, inflight = KEYS.inflight, now_ms = redis_now_ms() }
local code, delivered, ends_at =
  look_up_receipt(queue, ARGV.id, ARGV.delivery, ARGV.generation, generation_of(ARGV.fence))
if code ~= OK then
  return { code }
end
return { OK, math.ceil(ends_at - queue.now_ms), queue.now_ms - delivered_ms(delivered) }
