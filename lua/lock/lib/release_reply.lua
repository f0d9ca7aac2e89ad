-- Builds the replies of lock.release, and the outcomes that it stores for retries. Its header describes the reply.
--
-- A reply is OK, token, is_repeat, exits and the endings. An ending is the three values for one lock: code, holds and long_token.
-- An outcome is OK, no_token and the endings.
local ReleaseReply = {}

-- The special values of token, is_repeat and exits.
ReleaseReply.no_token = 0
ReleaseReply.first_call, ReleaseReply.repeated = 0, 1
ReleaseReply.no_exit, ReleaseReply.one_exit = 0, 1
-- The value of holds if the hold is not re-entrant.
ReleaseReply.not_reentrant = -1

local reply_endings_at, outcome_endings_at = 5, 3

-- The reply to a request that is no retry. The further arguments are the values of the endings.
function ReleaseReply.of_first_call(token, exits, ...)
  return { OK, token, ReleaseReply.first_call, exits, ... }
end

-- The reply for a single lock that is free.
function ReleaseReply.not_held()
  local token, exits = ReleaseReply.no_token, ReleaseReply.no_exit
  return { OK, token, ReleaseReply.first_call, exits, LOCK_NOT_HELD, ReleaseReply.not_reentrant, "" }
end

-- The reply to a retry. The arguments are the values of the endings.
function ReleaseReply.of_retry(...)
  return { OK, ReleaseReply.no_token, ReleaseReply.repeated, ReleaseReply.no_exit, ... }
end

-- Converts the reply of a successful release to its outcome.
function ReleaseReply.to_outcome(reply)
  if type(reply) == "number" then -- a bare token: one plain hold with a short lease has ended
    return { OK, ReleaseReply.no_token, OK, ReleaseReply.not_reentrant, "" }
  end
  return { OK, ReleaseReply.no_token, unpack(reply, reply_endings_at) }
end

-- Converts a stored outcome to the reply to a retry.
function ReleaseReply.from_outcome(outcome)
  local is_of_layout_2 = #outcome == outcome_endings_at
  if is_of_layout_2 then
    -- The scripts of that data layout stored only the count of a re-entrant hold in place of the endings.
    return ReleaseReply.of_retry(OK, outcome[outcome_endings_at], "")
  end
  return ReleaseReply.of_retry(unpack(outcome, outcome_endings_at))
end

return ReleaseReply
