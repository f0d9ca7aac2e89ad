-- Tracks which callers were sent a lock grant. A caller is one attempt of a request, so a request that is retried has several. A
-- node withdraws a grant when its caller disconnects, but a retry may have received the same grant. So the grant is revoked only
-- when all its callers have disconnected.
--
-- The callers' ids are stored in the request's outcome (see lib/idempotency), in one string with spaces between them.
local Idempotency = require("lib.idempotency")

local ReplyRecipients = {}

-- Stands for callers that have no id or no longer fit into the string. It is never removed, so the grant is never revoked.
local unnamed_callers = "others"
local callers_bytes_max = 1000

local function add_caller(callers, caller)
  if caller ~= "" and string.find(callers, caller, 1, true) or string.find(callers, unnamed_callers, 1, true) then
    return callers
  end
  return callers .. " " .. (caller ~= "" and #callers < callers_bytes_max and caller or unnamed_callers)
end

-- Returns the string without this caller, or nil if the caller is not in it.
local function remove_caller(callers, caller)
  local from, to = string.find(callers, caller, 1, true)
  return from and string.sub(callers, 1, from - 1) .. string.sub(callers, to + 1)
end

-- Adds the caller of a retry to the stored outcome.
function ReplyRecipients.add(outcome, caller)
  local stored = cmsgpack.unpack(redis.call("GET", outcome))
  stored[Idempotency.callers_at] = add_caller(stored[Idempotency.callers_at] or unnamed_callers, caller)
  redis.call("SET", outcome, cmsgpack.pack(stored), "KEEPTTL")
end

-- Removes a disconnected caller from the stored outcome. If it was the last one, returns the stored reply, whose holds the script
-- must then release, and deletes the outcome, so that a retry counts as a new request. Otherwise returns nothing.
function ReplyRecipients.remove(outcome, fingerprint, caller)
  local packed = fingerprint ~= "" and redis.call("GET", outcome)
  if not packed then
    return
  end
  local stored = cmsgpack.unpack(packed)
  local others =
    stored[Idempotency.fingerprint_at] == fingerprint and remove_caller(stored[Idempotency.callers_at] or unnamed_callers, caller)
  if others and not string.find(others, "%S") then
    redis.call("DEL", outcome)
    return stored[Idempotency.reply_at]
  elseif others then
    stored[Idempotency.callers_at] = others
    redis.call("SET", outcome, cmsgpack.pack(stored), "KEEPTTL")
  end
end

return ReplyRecipients
