-- The callers that received a grant, in one string, separated by spaces. A grant is revoked only when all of them have
-- disconnected.
local Idempotency = require("lib.idempotency")

local ReplyRecipients = {}

-- Stands for callers that have no name or do not fit. It is never removed, so the grant is never revoked.
local unnamed_callers = "others"
local callers_bytes_max = 1000

local function add_caller(callers, caller)
  if caller ~= "" and string.find(callers, caller, 1, true) or string.find(callers, unnamed_callers, 1, true) then
    return callers
  end
  return callers .. " " .. (caller ~= "" and #callers < callers_bytes_max and caller or unnamed_callers)
end

-- Removes a disconnected caller from the string; returns nothing if it was not there.
local function remove_caller(callers, caller)
  local from, to = string.find(callers, caller, 1, true)
  return from and string.sub(callers, 1, from - 1) .. string.sub(callers, to + 1)
end

-- Adds the caller of a repeated request to the stored outcome (see lib/idempotency).
function ReplyRecipients.add(outcome, caller)
  local stored = cmsgpack.unpack(redis.call("GET", outcome))
  stored[Idempotency.callers_at] = add_caller(stored[Idempotency.callers_at] or unnamed_callers, caller)
  redis.call("SET", outcome, cmsgpack.pack(stored), "KEEPTTL")
end

-- Removes a caller from the stored outcome of a request. If no other caller received the grant, returns the grant and deletes
-- the outcome, so that a repeat is a new request.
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
