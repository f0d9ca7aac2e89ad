-- Consume and ack in pairs: PATH_OF_CONSUME PATH_OF_ACK BODY_OF_CONSUME TOPIC ID_TTL_MS.
--
-- wrk calls request() and response() for a whole thread, not for one connection, so a receipt is acknowledged on
-- whichever connection is free next. Every receipt is used once and no request is spent on anything else; what is
-- unacknowledged at the end is what was in flight when the time was up (at most one a connection).
-- Against an echo the body of a consume is a delivery, so that this script does the same work there.
require("report")
local numbered = require("numbered")

local receipts, held = {}, 0
local next_consume, ack_path, topic

function init(args)
  next_consume = numbered.requests(args[1], args[3], args[5])
  ack_path, topic = args[2], args[4]
end

function request()
  if held == 0 then
    return next_consume()
  end
  local receipt = receipts[held]
  held = held - 1
  return wrk.format("POST", ack_path, {}, '{"topic":"' .. topic .. '","receipt":"' .. receipt .. '"}')
end

function response(status, _, body)
  -- The ack that an echo sends back names a topic first, a delivery its id.
  if status == 200 and string.sub(body, 1, 6) == '{"id":' then
    held = held + 1
    receipts[held] = string.match(body, '"receipt":"([^"]+)"')
  end
end
