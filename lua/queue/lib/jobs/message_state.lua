-- Finds the state of a message from its id.
local Job = require("queue.lib.jobs.job")
local Record = require("queue.lib.storage.record")
local Scores = require("queue.lib.storage.scores")

local MessageState = {}

-- Returns the state of a message that exists, and its time if that state has one. `queue` needs only the Redis keys `messages`,
-- `expiring`, `delayed`, `inflight` and `dead`.
function MessageState.of(queue, id)
  if Job.is_finished(queue.messages, id) then
    local score = redis.call("ZSCORE", queue.expiring, id)
    return "finished", score and score - Scores.finished_band or 0
  end
  for _, state in ipairs({ "delayed", "inflight", "dead" }) do
    local score = redis.call("ZSCORE", queue[state], id)
    if score then
      return state, tonumber(score)
    end
  end
  return redis.call("HEXISTS", queue.messages, Record.member_field .. id) == 1 and "waiting" or "ready"
end

return MessageState
