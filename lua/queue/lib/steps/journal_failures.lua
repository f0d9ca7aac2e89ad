-- What a redrive does with the stored failures in a journal.
--- @use queue/lib/steps/child_checks, queue/lib/steps/journal, queue/lib/storage/record

local function has_failure(text)
  return string.find(text, "\1gave_up ", 1, true) or string.find(text, "\1child_failed ", 1, true)
end

-- The entry of a failure as it is added to this text. Only the first failure needs the steps beside it: a step that began before
-- that one also began before the later ones.
local function failure_entry(text, entry)
  return has_failure(text) and string.gsub(entry, "\2[^\2]*", "\2", 1) or entry
end

-- The text of a journal in which failed steps run again, and failed children are read again. Returns nothing if a step has
-- followed a failure, because the job may have undone its work. Steps that were running beside the failed one do not count.
local function without_failures(text)
  if not has_failure(text) then
    return text
  end
  local entries, beside = entries_in(text, "\0"), nil
  for number, entry in ipairs(entries) do
    if string.sub(entry, 1, 2) == step_section then
      local name, state = parse_entry(entry)
      if beside and not string.find(beside, string.sub(redis.sha1hex(name), 1, 8), 1, true) then
        return
      elseif state == "gave_up" or state == "child_failed" then
        beside = beside or string.match(entry, "\2([^\2]*)")
        entries[number] = state == "gave_up" and "" or with_step_state(entry, name, "children")
      end
    end
  end
  return table.concat(entries)
end

-- Stores another text as the journal of a job. With false the job has no journal, and its unfinished children are cancelled.
local function replace_journal(queue, id, text)
  local full = redis.call("HGET", queue.messages, pages_field .. id)
  if full then
    delete_pages(queue, id, full)
  end
  if text then
    redis.call("HSET", queue.messages, journal_field .. id, text)
    return
  end
  redis.call("HDEL", queue.messages, journal_field .. id)
  local job = read_packed(queue.messages, job_field .. id)
  if job.children then
    check_children_of(queue, job)
    job.children = {}
    redis.call("HSET", queue.messages, job_field .. id, cmsgpack.pack(job))
  end
end
