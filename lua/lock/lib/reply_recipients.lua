-- Tracks which attempts of a request were sent a lock grant. A request that is retried has several attempts, each with its own id.
-- A node withdraws a grant when its client disconnects, but a retry may have received the same grant. So the grant is revoked only
-- when all its attempts have disconnected.
--
-- The attempt ids are stored in the request's outcome (see lib/idempotency), in one string with spaces between them.
local Idempotency = require("lib.idempotency")

local ReplyRecipients = {}

-- Stands for attempts that have no id or no longer fit into the string. It is never removed, so the grant is never revoked.
local unnamed_attempts = "others"
local ids_bytes_max = 1000

local function add_id(ids, id)
  if id ~= "" and string.find(ids, id, 1, true) or string.find(ids, unnamed_attempts, 1, true) then
    return ids
  end
  return ids .. " " .. (id ~= "" and #ids < ids_bytes_max and id or unnamed_attempts)
end

-- Returns the string without this id, or nil if the id is not in it.
local function remove_id(ids, id)
  local from, to = string.find(ids, id, 1, true)
  return from and string.sub(ids, 1, from - 1) .. string.sub(ids, to + 1)
end

-- Adds the id of a retry to the stored outcome.
function ReplyRecipients.add(outcome, attempt_id)
  local stored = cmsgpack.unpack(redis.call("GET", outcome))
  stored[Idempotency.attempt_ids_at] = add_id(stored[Idempotency.attempt_ids_at] or unnamed_attempts, attempt_id)
  redis.call("SET", outcome, cmsgpack.pack(stored), "KEEPTTL")
end

-- Removes a disconnected attempt from the stored outcome. If it was the last one, returns the stored reply, whose holds the script
-- must then release, and deletes the outcome, so that a retry counts as a new request. Otherwise returns nothing.
function ReplyRecipients.remove(outcome, fingerprint, attempt_id)
  local packed = fingerprint ~= "" and redis.call("GET", outcome)
  if not packed then
    return
  end
  local stored = cmsgpack.unpack(packed)
  local others = stored[Idempotency.fingerprint_at] == fingerprint
    and remove_id(stored[Idempotency.attempt_ids_at] or unnamed_attempts, attempt_id)
  if others and not string.find(others, "%S") then
    redis.call("DEL", outcome)
    return stored[Idempotency.reply_at]
  elseif others then
    stored[Idempotency.attempt_ids_at] = others
    redis.call("SET", outcome, cmsgpack.pack(stored), "KEEPTTL")
  end
end

return ReplyRecipients
