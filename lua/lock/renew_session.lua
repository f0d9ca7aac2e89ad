--- lock.renew_session: renew a node's session, and return the notices that the node may have missed.
-- Promises: waiting requests stay for as long as their session lasts. A request whose turn it is appears in the reply until it
--   has responded or left.
-- KEYS: fence sessions granted
-- ARGV:
--   session: session of the node, hexadecimal
--   session_ms: how long the session lasts from now, ms
--   cursor=0: 0 = from the beginning, else the cursor of the previous reply
-- Replies:
--   OK is_new cursor:bytes notices[waiter:bytes about:bytes]: is_new = 1 if the session had expired, so its waiting requests may
--     be gone. cursor is 0 at the end. A notice for this session has the request's id, and "" for a turn or else why its wait was
--     ended. A turn that another session has missed is reported with an empty id and the lock's Redis key
-- Complexity: O(g) with g requests whose turn it is, 1000 of them at a time; they usually respond within milliseconds

-- A node calls this periodically while it has waiting requests in the partition. The session is its heartbeat: if it expires, the
-- node's requests are dropped from the wait queues.
--
-- A notice says that it is a request's turn to claim a lock, or that its wait was ended (see lock/lib/wait_queue). The reply
-- repeats the notices because Pub/Sub can lose them. It also reports turns that other nodes have missed, so that this node can
-- advance those queues.
local Clock = require("lib.clock")
local WaitQueue = require("lock.lib.wait_queue")

local sessions, granted, session, session_ms = KEYS.sessions, KEYS.granted, ARGV.session, ARGV.session_ms
local now_ms = Clock.now_ms()
local is_new = tonumber(redis.call("ZSCORE", sessions, session) or 0) <= now_ms
redis.call("ZREMRANGEBYSCORE", sessions, "-inf", now_ms)
redis.call("ZADD", sessions, now_ms + session_ms, session)
redis.call("PEXPIRE", sessions, session_ms)
local cursor, notices = unpack(redis.call("HSCAN", granted, ARGV.cursor, "COUNT", 1000))
local reply = { OK, is_new and 1 or 0, cursor }
for at = 1, #notices, 2 do
  local field, notice = notices[at], notices[at + 1]
  local waiter, hold, ends_at, whose, why = WaitQueue.parse_notice(field, notice)
  if whose == session then
    reply[#reply + 1] = waiter
    reply[#reply + 1] = why
  elseif tonumber(ends_at) <= now_ms then
    reply[#reply + 1] = ""
    reply[#reply + 1] = hold
  end
  -- Delete a notice that is overdue by a whole session. Its node has either received it from this script, or lost its session.
  if tonumber(ends_at) + session_ms <= now_ms then
    redis.call("HDEL", granted, field)
  end
end
return reply
