-- What queue.claim keeps for a retry. Unlike other outcomes it is not the reply, which has the payloads. It is stored as a list:
--   unexamined        as in the reply; layout 4 has the reply code here
--   more              as in the reply
--   claimed_until     the end of the claim, as digits. Each retry extends the claim
--   first_claimed_at  the time of the first call, as digits
--   ids               the rest of the list: the messages that the first call claimed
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
