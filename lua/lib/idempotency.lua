-- Keeps the first outcome of a request and returns it if the same request is sent again.
-- Replies:
--   REQUEST_ID_REUSED: another request used this request id
local Fence = require("lib.fence")

local Idempotency = {}

-- An outcome is a packed list with these values.
Idempotency.fingerprint_at, Idempotency.reply_at = 1, 2
-- The outcome of a grant also has the callers that received it (see lock/lib/reply_recipients).
Idempotency.callers_at = 3
-- That of deliveries may have how often they were sent again, and the callers that did not receive them (see queue.undeliver).
Idempotency.repeats_at, Idempotency.callers_gone_at = 3, 4
-- That of a rate limit has the time of the admission instead (see cache/lib/admission).
Idempotency.admitted_at = 3

-- The first reply to this request id, if there was one. The second value is true for a refusal: the id belongs to another
-- request. The fingerprint covers the whole request, so it distinguishes them.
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

-- The same for a script that checks a first outcome again: a refusal, also of a caller with another fence, else nothing and the
-- first outcome.
function Idempotency.begin_request(installed, fence, outcome, fingerprint)
  local refusal = Fence.refusal(installed, fence)
  if refusal then
    return refusal
  end
  local first_outcome, is_refused = Idempotency.find_outcome(outcome, fingerprint)
  return is_refused and first_outcome or nil, first_outcome
end

-- Keeps a reply for repeats of the request, and returns it. Use this only if the request changed something: a refused request
-- may be checked again. `caller`: the caller that received the reply, for scripts that need it later (see
-- lock/lib/reply_recipients). A rate limit passes the time of its admission instead.
function Idempotency.keep_outcome(outcome, fingerprint, keep_ms, reply, caller)
  if fingerprint ~= "" then
    redis.call("SET", outcome, cmsgpack.pack({ fingerprint, reply, caller ~= "" and caller or nil }), "PX", keep_ms)
  end
  return reply
end

return Idempotency
