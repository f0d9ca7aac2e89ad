-- Remembers the task of a job for as long as dedup_ms remembers its id, so that a job of another task is not taken for a repeat.
--
-- The sorted set `seen` gets a second member, `{id}<nul>{task}`, with the score of the id. So both expire together, and that
-- member directly follows the id. `task` is the text of a JSON string, without its quotes.
local SeenTasks = {}

local payload_head_bytes = 1024

-- Does nothing unless the payload begins with its `task`, as those of the clients do, and that name has no escapes.
function SeenTasks.remember(seen, id, data, until_ms)
  local task = string.match(string.sub(data, 1, payload_head_bytes), '^{%s*"task"%s*:%s*"([^"\\]+)"')
  if task then
    redis.call("ZADD", seen, until_ms, id .. "\0" .. task)
  end
end

-- Returns the task of a remembered id, or an empty string if none is known.
function SeenTasks.task_of(seen, id, now_ms)
  local rank = redis.call("ZRANK", seen, id)
  if not rank then
    return ""
  end
  local member, until_ms = unpack(redis.call("ZRANGE", seen, rank + 1, rank + 1, "WITHSCORES"))
  local is_of_id = member and string.sub(member, 1, #id + 1) == id .. "\0" and tonumber(until_ms) > now_ms
  return is_of_id and string.sub(member, #id + 2) or ""
end

return SeenTasks
