-- Defines the sorted-set scores that encode more than a time.
--
-- Each additional Redis key slows every call of a queue's scripts, so jobs have no sorted sets of their own. Instead, the scores
-- of `expiring` are divided into four ranges, called bands:
--   a time                              a message, or the field of a batch, that expires at that time
--   finished_band + a time              a finished message that is kept until that time
--   cancelling_band + hash of consumer  a message in flight whose cancellation was requested
--   check_band + a time                 a check of child jobs that is due at that time (see queue/lib/steps/child_checks)
--
-- The sorted set `urgent` has one band for each priority (see Message.make_ready).
local Scores = {}

-- The width of a band is 2^48, which fits any time in ms. 32 bands fit below 2^53, up to which a score is an exact integer.
Scores.band_width = 281474976710656

-- The bands start at 1, 2 and 3 times band_width. They are literals, because the build inlines a constant's value.
Scores.finished_band = 281474976710656
Scores.cancelling_band = 562949953421312
Scores.check_band = 844424930131968

-- The number of fractions into which a millisecond is divided. Messages that become due or time out in the same millisecond get
-- increasing fractions, which preserves their order. A time needs 41 of a score's 53 bits, which leaves 12 for the fraction. That
-- is enough, because one call orders at most 1001 messages.
Scores.due_positions_per_ms, Scores.timeout_positions_per_ms = 4096, 2048

-- Returns the score of all messages that a consumer is asked to cancel. The hash has 12 hexadecimal digits, which span one band.
function Scores.cancelling_score(consumer)
  return Scores.cancelling_band + tonumber(string.sub(redis.sha1hex(consumer), 1, 12), 16)
end

return Scores
