--- lock.blockers: list all holders of a lock and all requests that wait for it, to find deadlocks.
-- Promises: changes nothing. Holders whose lease ended and waiting requests of ended sessions are left out.
-- KEYS: fence hold readers reader_holds waiters waiter_info sessions
-- ARGV:
--   cursor=0: where to continue with the holders, 0 = from the beginning; empty = list none
--   after=0: score in the wait queue after which to continue, 0 = from the beginning; empty = list none
--   waiters_max=0: how many waiting requests to read, at most 1000; 0 = 1000
-- Replies:
--   OK cursor:text after:text now_ms limit holders[owner:bytes token:digits expires_in_ms mode:text permits]
--     waiters[waiter:bytes place:digits owner:bytes mode:text permits]: Redis time, the limit of a semaphore, the holders, and
--     the waiting requests in order, with their scores as `place`. Pass cursor and after to the next call. Both are empty
--     at the end
-- Complexity: O(n) with n entries in the reply, about 1000 holders and 1000 waiting requests at a time
-- Retry: read-only

-- Deadlock detection reads each lock in pages with this script, to build the graph of who waits for whom. lock/lib/hold describes
-- the holders' format, and lock/lib/wait_queue the waiting requests and their sessions.
local Clock = require("lib.clock")
local Hold = require("lock.lib.hold")
local WaitQueue = require("lock.lib.wait_queue")

local lock, now_ms, holders = KEYS.lock, Clock.now_ms(), {}
local cursor, after, shown_max = ARGV.cursor, ARGV.after, 1000
local next_cursor, next_after, semaphore_limit, waiters = "", "", WaitQueue.waiting_limit(lock) or 0, {}

local function show(list, ...)
  for _, value in ipairs({ ... }) do
    list[#list + 1] = value
  end
end

local hold = cursor ~= "" and redis.call("GET", lock.hold)
local mode, token, limit, owner
if hold then
  mode, token, limit, owner = Hold.parse(hold)
end
if mode == "exclusive" then
  show(holders, owner, token, redis.call("PTTL", lock.hold), mode, 1)
elseif mode then
  semaphore_limit = mode == "semaphore" and tonumber(limit) or semaphore_limit
  local scan_cursor, records = unpack(redis.call("HSCAN", lock.reader_holds, cursor, "COUNT", shown_max))
  next_cursor = scan_cursor ~= "0" and scan_cursor or ""
  for at = 1, #records, 2 do
    local holder, record = records[at], records[at + 1]
    local left_ms = Hold.ends_of_reader(lock, holder) - now_ms
    if left_ms > 0 then
      local held_token, _, details = Hold.parse_record(record)
      show(holders, holder, held_token, left_ms, mode, mode == "semaphore" and details.permits or 1)
    end
  end
end

if after ~= "" then
  local waiters_max = tonumber(ARGV.waiters_max)
  local page_size = waiters_max > 0 and math.min(waiters_max, shown_max) or shown_max
  local page = redis.call("ZRANGEBYSCORE", lock.waiters, "(" .. after, "+inf", "WITHSCORES", "LIMIT", 0, page_size)
  local session_ends = {}
  for at = 1, #page, 2 do
    local waiter, score = page[at], page[at + 1]
    local info = redis.call("HGET", lock.waiter_info, waiter) or WaitQueue.evicted_waiter
    local session, wanted, permits, _, _, who = WaitQueue.parse_waiter(info)
    session_ends[session] = session_ends[session] or tonumber(redis.call("ZSCORE", lock.sessions, session) or 0)
    if session_ends[session] > now_ms then
      show(waiters, waiter, score, who, wanted, wanted == "semaphore" and tonumber(permits) or 1)
    end
  end
  if #page == 2 * page_size then
    next_after = page[#page]
  end
end
local reply = { OK, next_cursor, next_after, now_ms, semaphore_limit, holders }
for _, value in ipairs(waiters) do -- the list can be too long for unpack
  reply[#reply + 1] = value
end
return reply
