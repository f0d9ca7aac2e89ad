-- Builds and checks receipts. A receipt identifies one delivery, and a consumer presents it to ack, nack or extend that delivery.
-- Only the receipt of a message's latest delivery is valid, and only until its visibility timeout ends. Receipt.check is the only
-- implementation of this rule.
--
-- A receipt has the form `generation.attempt.time.id`, and the part `attempt.time` is called `delivery`. The generation increases
-- whenever Redis may have lost data. After such a loss, attempt numbers can repeat and the clock may be another machine's, so
-- only the generation distinguishes a new delivery from a lost one.
-- Replies:
--   RECEIPT_EXPIRED: the visibility timeout passed, or the delivery was nacked
--   RECEIPT_SUPERSEDED: the message was delivered again since, or Redis lost data
--   ALREADY_ACKED: there is no such message, or it is finished
local Fence = require("lib.fence")
local Record = require("queue.lib.storage.record")

local Receipt = {}

function Receipt.generation_of(fence)
  return string.match(fence, Fence.generation_pattern)
end

function Receipt.build(generation, delivery, id)
  return generation .. "." .. delivery .. "." .. id
end

-- Returns OK if a receipt is valid, and otherwise the code of the refusal.
--   latest                the stored record of the message's latest delivery, or false if there is none
--   visible_at            when that delivery's visibility timeout ends, or false if the message is not in flight
--   delivery, generation  the parts of the receipt. Both are empty if the consumer names the message only by its id
--   current_generation    the generation of the calling node's fence
function Receipt.check(queue, id, latest, visible_at, delivery, generation, current_generation)
  -- An acknowledged job may be kept with its result, so it exists although it has ended.
  local is_finished_job = not visible_at and redis.call("HEXISTS", queue.messages, Record.result_field .. id) == 1
  if is_finished_job then
    return ALREADY_ACKED
  end
  local has_receipt = delivery ~= ""
  if has_receipt and visible_at and not latest then
    -- Redis has lost the delivery record, so the delivery in flight may be a different one.
    return RECEIPT_SUPERSEDED
  end
  if has_receipt and latest then
    -- A receipt of the current generation was issued after the last loss of data, so its attempt and time identify it. Only an
    -- earlier generation is passed on, to be compared with the record's. For the current one, `false` skips that comparison.
    local is_latest, has_same_time = Record.is_delivery(latest, delivery, generation ~= current_generation and generation)
    if not is_latest then
      -- A nack that does not count as an attempt lowers the stored attempt and keeps the time. So a matching time means that the
      -- message was nacked and has not been delivered again.
      return has_same_time and RECEIPT_EXPIRED or RECEIPT_SUPERSEDED
    end
  end
  local is_in_flight = visible_at and visible_at - queue.now_ms > 0
  if is_in_flight then
    return OK
  end
  -- The delivery has ended. If the message still exists, it timed out or was nacked. Otherwise it was acknowledged.
  return (latest or redis.call("HEXISTS", queue.messages, id) == 1) and RECEIPT_EXPIRED or ALREADY_ACKED
end

-- Reads a message's latest delivery and checks a receipt against it. Returns the code from Receipt.check, the delivery record,
-- and the end of the visibility timeout.
function Receipt.look_up(queue, id, delivery, generation, current_generation)
  local delivered = redis.call("HGET", queue.messages, Record.delivery_field .. id)
  local visible_at = redis.call("ZSCORE", queue.inflight, id)
  return Receipt.check(queue, id, delivered, visible_at, delivery, generation, current_generation), delivered, tonumber(visible_at)
end

return Receipt
