-- Begins a pause of one ordering key for a nack, and removes the pauses that have ended.
--
-- A pause is stored with the key's limits (see queue/lib/storage/key_limits). It takes effect when a message of the key is about to
-- be delivered: that message is held back, as for a rate (see queue/lib/storage/rate). So no other script has to know of pauses.
local KeyLimits = require("queue.lib.storage.key_limits")
local Queue = require("queue.lib.storage.queue")

local KeyPause = {}

local function add_to_count(queue, added)
  local total = (queue.config.key_limits or 0) + added
  queue.config.key_limits = total > 0 and total or nil
  Queue.save_settings(queue)
end

-- Pauses an ordering key at least until `until_ms`, and returns when its pause ends. A nack must not fail, so this may exceed the
-- limit on the number of keys with limits.
function KeyPause.extend(queue, key, until_ms)
  local concurrency, rate, paused_until = KeyLimits.read(queue, key)
  if not (concurrency or rate or paused_until) then
    add_to_count(queue, 1)
  end
  paused_until = math.max(paused_until or 0, until_ms)
  KeyLimits.write(queue, key, concurrency, rate, paused_until)
  return paused_until
end

-- Removes the pauses that have ended. `members` are those that the caller has removed from `seen`.
function KeyPause.remove_ended(queue, members)
  local removed = 0
  for _, member in ipairs(members) do
    if string.sub(member, 1, 1) == KeyLimits.key_limits_field then
      local key = string.sub(member, 2)
      local concurrency, rate, paused_until = KeyLimits.read(queue, key)
      KeyLimits.write(queue, key, concurrency, rate)
      if paused_until and not (concurrency or rate) then
        removed = removed + 1
      end
    end
  end
  if removed > 0 then
    add_to_count(queue, -removed)
  end
end

return KeyPause
