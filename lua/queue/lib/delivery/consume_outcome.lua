-- Reads and changes the outcome that a consume request has stored for its retries (see lib/idempotency).
--
-- queue.undeliver uses this when a response did not reach its consumer. A retry may have received the same deliveries, so the
-- messages are requeued only once every response is known to be lost. A parsed outcome has these fields:
--   reply             the reply code, then a list of ack codes (only for queue.ack_consume), then each message's id and delivery
--   deliveries_at     the position of the first id in `reply`
--   repeats           the number of retries that got the same deliveries, minus the responses that are known to be lost
--   lost_attempt_ids  the ids of the attempts whose responses were lost, each preceded by a space
--   stored            the whole list as Redis stores it
local Idempotency = require("lib.idempotency")

local ConsumeOutcome = {}

-- Limits `lost_attempt_ids` to the most recent ids. That is enough, because a call is retried within seconds.
local ids_bytes_max = 1000

-- Returns the parsed outcome of the request with this fingerprint, or nil if there is none.
function ConsumeOutcome.read(key, fingerprint)
  local packed = redis.call("GET", key)
  local stored = packed and cmsgpack.unpack(packed)
  if not stored or stored[Idempotency.fingerprint_at] ~= fingerprint then
    return nil
  end
  local reply = stored[Idempotency.reply_at]
  local has_ack_codes = type(reply[2]) == "table"
  return {
    reply = reply,
    deliveries_at = has_ack_codes and 3 or 2,
    repeats = stored[Idempotency.repeats_at] or 0,
    lost_attempt_ids = stored[Idempotency.lost_attempt_ids_at] or "",
    stored = stored,
  }
end

function ConsumeOutcome.has_delivery(outcome, id, delivery)
  local reply = outcome.reply
  for at = outcome.deliveries_at, #reply, 2 do
    if reply[at] == id then
      return reply[at + 1] == delivery
    end
  end
  return false
end

-- Records that one of several responses with these deliveries did not reach its client.
function ConsumeOutcome.count_lost_response(key, outcome, attempt_id)
  local stored = outcome.stored
  stored[Idempotency.repeats_at] = outcome.repeats - 1
  stored[Idempotency.lost_attempt_ids_at] = string.sub(outcome.lost_attempt_ids, -ids_bytes_max) .. " " .. attempt_id
  redis.call("SET", key, cmsgpack.pack(stored), "KEEPTTL")
end

-- Removes the deliveries from the outcome, so that a later retry consumes anew. The results of the request's acks are kept.
function ConsumeOutcome.remove_deliveries(key, outcome)
  local rest = { unpack(outcome.reply, 1, outcome.deliveries_at - 1) }
  local has_ack_codes = #rest > 1
  if has_ack_codes then
    outcome.stored[Idempotency.reply_at] = rest
    redis.call("SET", key, cmsgpack.pack(outcome.stored), "KEEPTTL")
  else
    redis.call("DEL", key)
  end
end

return ConsumeOutcome
