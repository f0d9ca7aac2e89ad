-- Acquire and release in pairs on distinct resources: PATH_OF_ACQUIRE PATH_OF_RELEASE BODY_OF_ACQUIRE.
-- As in queue_pair.lua a grant is released on whichever connection is free next.
-- Against an echo the body of an acquire is a grant, so that this script does the same work there.
require("report")
local numbered = require("numbered")

local releases, held = {}, 0
local next_acquire, release_path

function init(args)
  next_acquire, release_path = numbered.requests(args[1], args[3]), args[2]
end

function request()
  if held == 0 then
    return next_acquire()
  end
  local release = releases[held]
  held = held - 1
  return wrk.format("POST", release_path, {}, release)
end

function response(status, _, body)
  if status == 200 and string.sub(body, 1, 15) == '{"granted":true' then
    local resource, owner = string.match(body, '"resource":"[^"]+"'), string.match(body, '"owner":"[^"]+"')
    held = held + 1
    releases[held] = "{" .. resource .. "," .. owner .. "," .. string.match(body, '"token":%d+') .. "}"
  end
end
