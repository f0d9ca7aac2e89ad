-- Removes dead letters when their retention ends. A dead cleanup is exempt: it stands for work that is not undone yet, so it stays
-- until somebody redrives or removes it.
--
-- Dead cleanups therefore collect at the front of the sorted set `dead`. The hash `flow` has the time and the id of the last one
-- that was passed over, so that each is examined only once. If that one has left, the search begins at the front again.
local Limits = require("limits")
local Ending = require("queue.lib.delivery.ending")
local DeadOrder = require("queue.lib.storage.dead_order")
local Flow = require("queue.lib.storage.flow")
local JobRecord = require("queue.lib.storage.job_record")
local ReadBudget = require("queue.lib.storage.read_budget")

local DeadRetention = {}

local function retention_ms_of(queue)
  return queue.config.dead_retention_ms or Limits.dead_retention_ms_default
end

-- Returns how many dead letters at the front are known to be cleanups.
local function count_kept(queue)
  local last_kept = queue.config.has_jobs and redis.call("HGET", queue.flow, Flow.last_kept_field)
  if not last_kept then
    return 0
  end
  local died_at, id = string.match(last_kept, "^(%S+) (.*)$")
  local is_still_dead = redis.call("ZSCORE", queue.dead, id) == died_at
  return is_still_dead and redis.call("ZRANK", queue.dead, id) + 1 or 0
end

-- Returns when the retention of the next dead letter ends, or math.huge if there is none.
function DeadRetention.next_end(queue)
  local rank = count_kept(queue)
  local died_at = redis.call("ZRANGE", queue.dead, rank, rank, "WITHSCORES")[2]
  return died_at and math.ceil(tonumber(died_at)) + retention_ms_of(queue) or math.huge
end

-- Examines up to `count` dead letters whose retention has ended, and returns how many it has removed.
function DeadRetention.remove_expired(queue, count)
  local expired_count = redis.call("ZCOUNT", queue.dead, "-inf", queue.now_ms - retention_ms_of(queue))
  if expired_count == 0 then
    return 0
  end
  local rank, removed = count_kept(queue), 0
  for _, id in ipairs(redis.call("ZRANGE", queue.dead, rank, math.min(rank + count, expired_count) - 1)) do
    if not ReadBudget.has_room(queue) then
      break
    elseif queue.config.has_jobs and JobRecord.is_cleanup(JobRecord.read(queue.messages, id)) then
      redis.call("HSET", queue.flow, Flow.last_kept_field, redis.call("ZSCORE", queue.dead, id) .. " " .. id)
    else
      redis.call("ZREM", queue.dead, id)
      DeadOrder.forget(queue, id)
      Ending.end_message(queue, id, "removed", "")
      removed = removed + 1
    end
  end
  return removed
end

-- Makes the next search begin at the front. Call this after adding a dead letter with an earlier time than now.
function DeadRetention.search_again(queue)
  redis.call("HDEL", queue.flow, Flow.last_kept_field)
end

return DeadRetention
