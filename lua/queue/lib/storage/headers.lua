-- The headers that scripts read and add. Headers are a JSON object as nodes encode it, without white space. It is never decoded,
-- because encoding it again would change it.
local Record = require("queue.lib.storage.record")

local Headers = {}

-- The value of a header, if it is a name. `header` is a pattern. JSON escapes only quotes and backslashes in a name.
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

-- The id of the job that released this cleanup, and how that job ended; nil for any other message.
function Headers.cleanup_origin(headers)
  local cause = string.match(headers, '"cleanup%-cause":"(%l+)"')
  return cause and name_in(headers, "cleanup%-of"), cause
end

function Headers.has_dead_topic(headers)
  return string.find(headers, '"dead-topic":', 1, true) ~= nil
end

-- A dead letter that another topic sent here has the reason in its headers (simpul_server/queue/dead_letters/letters.py).
function Headers.was_sent_here(record)
  return string.find(Record.headers_of(record), '"dead-reason":', 1, true) ~= nil
end

return Headers
