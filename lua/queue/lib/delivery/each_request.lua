-- Helpers for queue.publish_each, queue.consume_each and queue.ack_each, with which a node combines concurrent requests in one
-- call. Each request keeps its own request id and gets its own response.
--
-- Such a script serves the first n requests, possibly none, and replies with one item for each. It does nothing for the rest. The
-- node sends each of those to the script for a single request, which handles retries and reports why a request is refused.
local Idempotency = require("lib.idempotency")
local Queue = require("queue.lib.storage.queue")

local EachRequest = {}

-- Opens the queue, and checks that no request is a retry. Returns the script's reply if no request can be served. Otherwise
-- returns nil and a table that maps a request's number to the Redis key and fingerprint of its outcome (see lib/idempotency).
--
-- `fingerprints` has `number:fingerprint` for each request with a request id. Their Redis keys begin at position `at` of `keys`.
function EachRequest.open(fence_key, fence, queue, fingerprints, keys, at)
  -- The Redis key `shared` is always sent, but only a subscription uses it. The separator in `ready` identifies a subscription.
  local is_subscription = string.find(queue.ready, Queue.subscription_separator, 1, true)
  queue.shared = is_subscription and queue.shared
  local _, refusal = Queue.open(fence_key, fence, queue)
  if refusal then
    return refusal
  end
  local outcomes, is_seen = {}, {}
  for number, fingerprint in string.gmatch(fingerprints, "(%d+):(%S+)") do
    local key = keys[at]
    -- A retry repeats either another request in this call or an earlier one. The call then serves no request.
    local is_retry = is_seen[key] or redis.call("EXISTS", key) == 1
    if is_retry then
      return { OK }
    end
    outcomes[number + 0] = { key = key, fingerprint = fingerprint }
    is_seen[key] = true
    at = at + 1
  end
  return nil, outcomes
end

-- Stores one request's outcome in the form that the script for a single request uses, because that script handles its retries.
-- `outcome` comes from EachRequest.open, and is nil if the request has no request id.
function EachRequest.keep_own_outcome(outcome, keep_ms, ...)
  if outcome then
    Idempotency.keep_outcome(outcome.key, outcome.fingerprint, keep_ms, { OK, ... })
  end
end

return EachRequest
