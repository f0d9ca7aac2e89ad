-- The journal of a durable job: its steps, the signals that it received, and the errors of its last attempts. It is one field
-- (see queue/lib/record), so it is moved, exported and deleted in one piece. Only queues with `has_jobs` have journals.
--
-- An entry is <nul>, its section, its name, "\1", then `state at_ms until_ms value`. Names have no control characters and values
-- no <nul>, so a plain search finds an entry. simpul_server/queue/steps/journal.py reads and writes the same format.
--   section  name         state                          until_ms                   value
--   s        of the step  done                           0                          its result
--                         sleeping, slept                the end of the sleep
--                         waiting, received, timed_out   the timeout, 0 for none
--   g        of a signal  sent                           0                          its data
--   e        the attempt  failed                         0                          the error
-- A wait has the name of its signal.
-- Replies:
--   JOURNAL_FULL unit:text limit: refused: the job would have more than this many steps, signals or bytes
--- @use limits, queue/lib/read_budget, queue/lib/record

local step_section, signal_section, error_section = "\0s", "\0g", "\0e"

local function journal_entry(section, name, state, at_ms, until_ms, value)
  return section .. name .. string.format("\1%s %.0f %.0f ", state, at_ms, until_ms) .. value
end

-- Returns the entry with this name, its state and its until_ms; nothing if there is none.
local function find_entry(journal, section, name)
  local from, to = string.find(journal, section .. name .. "\1", 1, true)
  if from then
    local state, until_ms = string.match(journal, "^(%S+) %d+ (%d+)", to + 1)
    return string.sub(journal, from, (string.find(journal, "\0", to, true) or 0) - 1), state, tonumber(until_ms)
  end
end

local function count_entries(journal, section)
  local count, at = 0, string.find(journal, section, 1, true)
  while at do
    count, at = count + 1, string.find(journal, section, at + 1, true)
  end
  return count
end

-- Changes the state of a step that exists.
local function with_step_state(journal, name, state)
  local _, to = string.find(journal, step_section .. name .. "\1", 1, true)
  return string.sub(journal, 1, to) .. state .. string.sub(journal, (string.find(journal, " ", to, true)))
end

-- A refusal if a new step or signal does not fit.
local function refuse_entry(journal, section, entry)
  local is_step = section == step_section
  local count_max = is_step and steps_max or signals_max
  if count_entries(journal, section) >= count_max then
    return { JOURNAL_FULL, is_step and "steps" or "signals", count_max }
  end
  if #journal + #entry > journal_bytes_max then
    return { JOURNAL_FULL, "bytes", journal_bytes_max }
  end
end

-- Adds the error of an attempt to the journal of a job, if it has one. The oldest error makes room. Errors are optional: if this
-- is the script's first write and Redis is out of memory, the error is dropped.
local function journal_error(queue, id, attempt, text)
  local journal = redis.call("HGET", queue.messages, journal_field .. id)
  if not journal then
    return
  end
  if count_entries(count_read(queue, journal), error_section) >= journal_errors_max then
    local from = string.find(journal, error_section, 1, true)
    journal = string.sub(journal, 1, from - 1) .. string.sub(journal, (string.find(journal, "\0", from + 1, true)))
  end
  local entry = journal_entry(error_section, attempt, "failed", queue.now_ms, 0, string.sub(text, 1, journal_error_bytes_max))
  redis.pcall("HSET", queue.messages, journal_field .. id, journal .. entry)
end
