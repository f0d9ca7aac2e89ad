--- queue.inspect: show the number of messages in each state of a topic, and its settings.
-- Promises: changes nothing. Timed-out deliveries and messages whose delay is over count as ready.
-- KEYS: fence messages ready delayed inflight settings urgent ordering_queue removed waiting_consumers dead flow expiring
-- Replies:
--   OK ready delayed inflight oldest_age_ms dead waiting waiting_consumers expired dropped settings:bytes errors:bytes
--     longest_delivery_ms? ready_after_ms? finished? rate_held? child_check?:text: the counts and ages are described in
--     queue/lib/delivery/count.
--     expired and dropped count the messages removed for these reasons since the topic was first used.
--     errors has the latest errors, or is empty (see queue/lib/storage/last_errors).
--     rate_held = 1 if key_rate is holding messages back.
--     child_check says whether a check of child jobs is pending (see ChildChecks.urgency)
-- Complexity: O(log m) with m delayed or in flight
-- Retry: read-only
local Clock = require("lib.clock")
local Count = require("queue.lib.delivery.count")
local ChildChecks = require("queue.lib.steps.child_checks")
local Flow = require("queue.lib.storage.flow")
local Rate = require("queue.lib.storage.rate")

local queue, now_ms = KEYS.queue, Clock.now_ms()
local reply, _, after_ms = Count.messages(queue, now_ms)
table.insert(reply, 1, OK)
local expired, dropped, errors = unpack(redis.call("HMGET", KEYS.flow, Flow.expired_field, Flow.dropped_field, Flow.errors_field))
reply[#reply + 1] = tonumber(expired or 0)
reply[#reply + 1] = tonumber(dropped or 0)
reply[#reply + 1] = redis.call("GET", KEYS.settings) or ""
reply[#reply + 1] = errors or ""
reply[#reply + 1] = (Count.longest_delivery(queue, now_ms))
reply[#reply + 1] = after_ms
reply[#reply + 1] = Count.finished(KEYS.expiring)
reply[#reply + 1] = Rate.holds_back_after(KEYS.flow, now_ms) and 1 or 0
reply[#reply + 1] = ChildChecks.urgency(KEYS.expiring, now_ms)
return reply
