-- Cleanups: messages that a job holds in its journal, and that are released into its queue if it fails.
--
-- Their section of the journal (see queue/lib/steps/journal) is `c`. The state is held or released. The value is the id of the
-- message; while it is held, its ordering key, priority, keep_ms, headers and payload follow, each after a "\2".
-- simpul_server/queue/jobs/cleanups.py reads and writes the same format.
--
-- The released cleanups of a job form a chain. One of them is active, and `chain_field` names it (see queue/lib/storage/record). The
-- others wait in `ordering_queue`, with that field as their ordering key. So does the job itself after a restart, and a new one with
-- its id. A new one that has an ordering key waits for that instead, so that it keeps its place.
--- @use queue/lib/steps/journal, queue/lib/steps/journal_failures, queue/lib/storage/message, queue/lib/storage/queue
--- @use queue/lib/storage/read_budget, queue/lib/storage/record

local cleanup_section = "\0c"
-- Releasing a cleanup takes about as long as reading this many bytes, and counts so for the read budget.
local release_bytes = 8192

-- Whether a message may become ready now: acquire_key_slot for one that may have to wait in a chain. `cleanup_of`: the id of its
-- job, if it is a cleanup.
local function acquire_slots(queue, id, key, cleanup_of)
  local chain = queue.config.has_jobs and chain_field .. (cleanup_of or id)
  if chain and redis.call("HEXISTS", queue.messages, chain) == 1 then
    local place = ordering_member(chain, redis.call("HINCRBY", queue.flow, "places", 1), id)
    redis.call("ZADD", queue.ordering_queue, 0, place)
    redis.call("HSET", queue.messages, place_field .. id, place)
    return false
  elseif cleanup_of then
    redis.call("HSET", queue.messages, chain, id)
  end
  return acquire_key_slot(queue, id, key, cleanup_of)
end

-- Call this when a cleanup ends, before it frees its slot of the ordering key. If it was the active one, the next one starts.
local function advance_chain(queue, id, job_id)
  local messages, chain = queue.messages, chain_field .. job_id
  if redis.call("HGET", messages, chain) ~= id then
    return
  end
  redis.call("HDEL", messages, chain)
  -- The job itself never becomes the active one, so the cleanup behind it starts, too.
  for _, place in ipairs(redis.call("ZRANGEBYLEX", queue.ordering_queue, "[" .. chain .. "\0", "(" .. chain .. "\1", "LIMIT", 0, 2)) do
    id = ordering_member_id(place)
    local priority, _, key = attributes_of(read_record(queue, id))
    redis.call("ZREM", queue.ordering_queue, place)
    redis.call("HDEL", messages, place_field .. id)
    if acquire_slots(queue, id, key, id ~= job_id and job_id) then
      make_ready_from_now(queue, id, priority)
    end
    if id ~= job_id then
      return
    end
  end
end

-- Releases the held cleanups of a job, the last one first. Call this before the job frees its slot of the ordering key. No setting
-- of the queue applies, so nothing refuses them and they never expire.
local function release_cleanups(queue, job_id, cause)
  local messages = queue.messages
  local entries = entries_in(count_read(queue, (read_journal(messages, job_id))), "\0")
  local origin = '"cleanup-of":"' .. string.gsub(job_id, '["\\]', "\\%0") .. '","cleanup-cause":"' .. cause .. '"'
  for at = #entries, 1, -1 do
    local head, times, id, key, priority, keep_ms, headers, data =
      string.match(entries[at], "^(%zc[^\1]+\1)held( %d+ 0 )(.-)\2(.-)\2(%d)\2(%d*)\2(.-)\2(.*)")
    queue.bytes_read = queue.bytes_read + (id and release_bytes or 256)
    if id then
      entries[at] = head .. "released" .. times .. id
      local record = new_record(queue.now_ms, priority, 0, key, headers, queue.shared and "" or data)
      -- An import may have brought both the job and its released cleanups.
      if redis.call("HSETNX", messages, id, with_headers(record, origin)) == 1 then
        redis.call("HSET", messages, job_field .. id, cmsgpack.pack({ keep_ms = tonumber(keep_ms), cleanup_of = job_id }))
        if queue.shared then
          redis.call("HSET", queue.shared, id, data)
          redis.call("HINCRBY", queue.shared, "\1" .. id, 1)
        end
        if acquire_slots(queue, id, key, job_id) then
          make_ready(queue, id, tonumber(priority))
        end
      end
    end
  end
  replace_journal(queue, job_id, table.concat(entries))
end

-- Whether the text of a journal has a cleanup in this state.
local function has_cleanup(text, state)
  for _, entry in ipairs(entries_in(text, cleanup_section)) do
    if select(2, parse_entry(entry)) == state then
      return true
    end
  end
  return false
end

-- The value of a header, if it is a name. `header` is a pattern. JSON escapes only quotes and backslashes in a name.
local function name_in(headers, header)
  local masked = string.gsub(headers, '\\(["\\])', { ['"'] = "\1", ["\\"] = "\2" })
  local name = string.match(masked, '"' .. header .. '":"([^"\\]+)"')
  return name and (string.gsub(name, "[\1\2]", { ["\1"] = '"', ["\2"] = "\\" }))
end

-- Derives `has_cleanups` and `cleanup_of` for a message that was imported or moved here, and returns the latter. A cleanup that
-- another topic sent here is an ordinary message.
local function restore_cleanup_marks(queue, id, headers, journal)
  local is_cleanup = string.find(headers, '"cleanup-cause":', 1, true) and not string.find(headers, '"dead-topic":', 1, true)
  local cleanup_of = is_cleanup and name_in(headers, "cleanup%-of") or nil
  local has_cleanups = has_cleanup(journal, "held") or nil
  if cleanup_of or has_cleanups then
    local job = read_packed(queue.messages, job_field .. id)
    job.cleanup_of, job.has_cleanups = cleanup_of, has_cleanups
    mark_jobs(queue)
    redis.call("HSET", queue.messages, job_field .. id, cmsgpack.pack(job))
  end
  return cleanup_of
end
