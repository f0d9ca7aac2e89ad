-- Makes a request with a request id safe to retry. The script stores its reply, called the outcome, atomically with its changes.
-- A retry gets the stored reply and is not executed again.
--
-- In these functions, `outcome` is the Redis key for the request id. `fingerprint` is a hash of the whole request, which
-- distinguishes a retry from another request with the same id. It is empty if the request has no id, and then nothing is stored.
-- Replies:
--   REQUEST_ID_REUSED: another request used this request id
local Fence = require("lib.fence")

local Idempotency = {}

-- An outcome is a MessagePack list. These are the positions of its first two values. Further values depend on the script.
Idempotency.fingerprint_at, Idempotency.reply_at = 1, 2

-- Returns the stored reply if the request is a retry, and nothing if it is new. If the id belongs to another request, returns the
-- refusal REQUEST_ID_REUSED and true.
function Idempotency.find_outcome(outcome, fingerprint)
  local packed = fingerprint ~= "" and redis.call("GET", outcome)
  if packed then
    local stored = cmsgpack.unpack(packed)
    if stored[Idempotency.fingerprint_at] ~= fingerprint then
      return { REQUEST_ID_REUSED }, true
    end
    return stored[Idempotency.reply_at]
  end
end

-- Stores `reply` for `keep_ms`, and returns it. Call this only if the request changed something, because a refused request should
-- be evaluated again when it is retried. A lock also stores `attempt_id`, which identifies the attempt that received the
-- grant. A rate limit passes a time in its place (see the end of this file).
function Idempotency.keep_outcome(outcome, fingerprint, keep_ms, reply, attempt_id)
  if fingerprint ~= "" then
    redis.call("SET", outcome, cmsgpack.pack({ fingerprint, reply, attempt_id ~= "" and attempt_id or nil }), "PX", keep_ms)
  end
  return reply
end

-- Checks the fence and looks up the outcome, for scripts that must verify a stored reply before they repeat it. Returns a refusal
-- or nil, and then the stored reply if there is one.
function Idempotency.begin_request(installed, fence, outcome, fingerprint)
  local refusal = Fence.refusal(installed, fence)
  if refusal then
    return refusal
  end
  local first_outcome, is_id_reused = Idempotency.find_outcome(outcome, fingerprint)
  return is_id_reused and first_outcome or nil, first_outcome
end

-- The positions of the further values of an outcome.
-- After a lock grant: the ids of the attempts that received the grant (see lock/lib/reply_recipients).
Idempotency.attempt_ids_at = 3
-- After a delivery of messages: how often the reply was sent again, and the ids of the attempts that did not receive it (see
-- queue.undeliver).
Idempotency.repeats_at, Idempotency.lost_attempt_ids_at = 3, 4
-- After an admission by a rate limit: the time of the admission (see cache/lib/admission).
Idempotency.admitted_at = 3

return Idempotency
