-- Refuses a delayed message that its TTL or the queue's retention would end before it is due, so that it would never be
-- delivered. Both count from the publish (see Store.record_with).
-- Replies:
--   EXPIRES_BEFORE_DUE delay_ms lifetime_ms why:text: a message's delay is at least its lifetime. why is what sets that:
--     ttl, retention, or subscription for the retention of a subscription
local MessageList = require("queue.lib.publishing.message_list")
local Options = require("queue.lib.publishing.options")

local EarlyExpiry = {}

-- Returns the refusal for one message, or nil. A negative `delay_ms` is a negated `deliver_at_ms`, and a `ttl_ms` of 0 is none.
function EarlyExpiry.refusal(queue, delay_ms, ttl_ms)
  local config, delay = queue.config, tonumber(delay_ms)
  local due_in_ms = delay < 0 and -delay - queue.now_ms or delay
  if ttl_ms > 0 and ttl_ms <= due_in_ms then
    return { EXPIRES_BEFORE_DUE, due_in_ms, ttl_ms, "ttl" }
  end
  -- A temporary subscription never makes a publish fail, so the message expires there.
  local retention_ms = not config.idle_ms and config.retention_ms or 0
  if retention_ms > 0 and retention_ms <= due_in_ms then
    return { EXPIRES_BEFORE_DUE, due_in_ms, retention_ms, config.subscription and "subscription" or "retention" }
  end
end

-- Returns the first refusal for the messages of `list` (see queue/lib/publishing/message_list), or nil. `queues` are all that get
-- them, and `packed_options` is the script's argument `options`.
function EarlyExpiry.first_refusal(queues, list, packed_options)
  local option_lists = Options.decode(packed_options)
  for number = 1, #list / MessageList.stride do
    local _, delay_ms = MessageList.get(list, number)
    local ttl_ms = Options.named(option_lists[number]).ttl_ms
    for _, queue in ipairs(queues) do
      local refusal = EarlyExpiry.refusal(queue, delay_ms, ttl_ms)
      if refusal then
        return refusal
      end
    end
  end
end

return EarlyExpiry
