-- Finds releases in a partition's stream of lock events (see lock/lib/events). When holds are restored, the node that handled a
-- release may be unreachable. The recorded event then keeps the released hold from coming back.
local Limits = require("limits")
local Events = require("lock.lib.events")

local RecordedReleases = {}

RecordedReleases.restored_end_reason = "it had ended before Redis went back to older data"

-- Returns the highest released token as tokens[lock][owner]. Two kinds of "released" event are ignored:
-- * An upgrade records a release and then a grant, but its owner may still rely on the earlier token.
-- * An earlier restoration may have recorded an end that a returning node will correct.
local function read_releases(events)
  local tokens, later = {}, {}
  for _, entry in ipairs(redis.call("XREVRANGE", events, "+", "-", "COUNT", 2 * Limits.lock_events_max)) do
    local event = Events.parse(entry)
    if event.kind == "released" and event.reason ~= RecordedReleases.restored_end_reason then
      local is_granted_again = later.kind == "granted" and later.lock == event.lock and later.owner == event.owner
      local may_be_upgrade = is_granted_again and event.mode == "shared" and later.mode == "exclusive"
      if not may_be_upgrade then
        local by_owner = tokens[event.lock] or {}
        by_owner[event.owner] = math.max(by_owner[event.owner] or 0, tonumber(event.token))
        tokens[event.lock] = by_owner
      end
    end
    later = event
  end
  return tokens
end

-- Whether the owner has released the hold with this token, or a later one. `history.events` is the Redis key of the stream. The
-- releases are cached in `history`, so a script reads the stream only once.
function RecordedReleases.has(history, hold_key, owner, token)
  history.releases = history.releases or read_releases(history.events)
  local by_owner = history.releases[hold_key] or {}
  return (by_owner[owner] or 0) >= tonumber(token)
end

return RecordedReleases
