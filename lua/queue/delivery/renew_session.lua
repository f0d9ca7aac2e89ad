--- queue.renew_session: renew a node's session, so that its waiting consumers keep their positions.
-- Promises: the consumers wait for as long as the session lasts.
-- KEYS: fence sessions
-- ARGV:
--   session: session of the node, hexadecimal
--   session_ms: how long the session lasts from now, ms
-- Replies:
--   OK is_new: 1 if the session had expired, so its consumers may have lost their positions
-- Complexity: O(log s) with s sessions

-- A session shows that a node is alive. All consumers that wait through the node share it, so one call renews them all, and the
-- consumers of a dead node drop out of the wait queues (see queue/lib/delivery/waiting_consumers).
local Clock = require("lib.clock")
local Memory = require("lib.memory")

local sessions, session, session_ms, now_ms = KEYS.sessions, ARGV.session, ARGV.session_ms, Clock.now_ms()
local is_new = tonumber(redis.call("ZSCORE", sessions, session) or 0) <= now_ms
Memory.ignore_maxmemory(KEYS.fence)
redis.call("ZADD", sessions, now_ms + session_ms, session)
redis.call("ZREMRANGEBYSCORE", sessions, "-inf", now_ms)
redis.call("PEXPIRE", sessions, session_ms)
return { OK, is_new and 1 or 0 }
