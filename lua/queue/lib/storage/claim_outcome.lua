-- The outcome that queue.claim stores, so that a retry of the request claims the same dead letters (see lib/idempotency).
--
-- Most scripts store their reply, but this script's reply contains payloads. It stores this list instead:
--   unexamined        how many of the requested ids the call did not reach. Data layout 4 has the reply code here
--   more              whether further dead letters exist, as in the reply
--   claimed_until     when the claim ends, as a string of digits. Each retry extends the claim
--   first_claimed_at  the time of the first call, as a string of digits
--   ids               the rest of the list: the ids of the messages that the first call claimed
local ClaimOutcome = {}

local ids_at = 5

function ClaimOutcome.parse(list)
  return {
    unexamined = list[1],
    more = list[2],
    claimed_until = list[3],
    first_claimed_at = list[4],
    ids = { unpack(list, ids_at) },
  }
end

function ClaimOutcome.build(outcome)
  return { outcome.unexamined, outcome.more, outcome.claimed_until, outcome.first_claimed_at, unpack(outcome.ids, 1, #outcome.ids) }
end

return ClaimOutcome
