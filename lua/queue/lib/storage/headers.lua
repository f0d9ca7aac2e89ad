-- Reads and adds the few message headers that scripts use.
--
-- Nodes encode a message's headers as a JSON object without white space. This module searches that text and never decodes it,
-- because encoding it again would change it.
local Record = require("queue.lib.storage.record")

local Headers = {}

-- Returns the value of a header that holds a name, such as a job id, or nil if it is missing. `header` is a Lua pattern. A name
-- has no control characters, so only quotes and backslashes need unescaping.
local function name_in(headers, header)
  local masked = string.gsub(headers, '\\(["\\])', { ['"'] = "\1", ["\\"] = "\2" })
  local name = string.match(masked, '"' .. header .. '":"([^"\\]+)"')
  return name and (string.gsub(name, "[\1\2]", { ["\1"] = '"', ["\2"] = "\\" }))
end

function Headers.with_batch_counts(record, total, failed)
  return Record.with_headers(record, string.format('"batch-total":"%d","batch-failed":"%d"', total, failed))
end

function Headers.with_cleanup_origin(record, job_id, cause)
  local escaped_id = string.gsub(job_id, '["\\]', "\\%0")
  return Record.with_headers(record, '"cleanup-of":"' .. escaped_id .. '","cleanup-cause":"' .. cause .. '"')
end

-- Returns the id of the job that released this cleanup, and how that job ended. Returns nil if the message is not a cleanup.
function Headers.cleanup_origin(headers)
  local cause = string.match(headers, '"cleanup%-cause":"(%l+)"')
  return cause and name_in(headers, "cleanup%-of"), cause
end

-- Returns the id of a child's parent, or nil if the message has none.
function Headers.parent_id(headers)
  return name_in(headers, "parent%-id")
end

function Headers.has_dead_topic(headers)
  return string.find(headers, '"dead-topic":', 1, true) ~= nil
end

-- Returns whether a message is a dead letter that another topic sent here. The node that moves a dead letter adds this header
-- (simpul_server/queue/dead_letters/letters.py).
function Headers.was_sent_here(record)
  return string.find(Record.headers_of(record), '"dead-reason":', 1, true) ~= nil
end

return Headers
