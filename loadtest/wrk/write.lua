-- One write, with a new request id every time: PATH BODY ID_TTL_MS.
require("report")
local numbered = require("numbered")

local next_request

function init(args)
  next_request = numbered.requests(args[1], args[2], args[3])
end

function request()
  return next_request()
end
