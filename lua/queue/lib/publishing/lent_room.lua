-- Lets a message into a full topic when a waiting parent job depends on it.
--
-- A job that waits for its descendants still counts towards the topic's max_length. A topic full of such parents could never
-- drain, because it would refuse the messages that they wait for. So a waiting job, the lender, lends its room to one of them.
local WindDown = require("queue.lib.jobs.wind_down")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")

local LentRoom = {}

-- Returns whether a message counts towards max_length.
local function takes_room(queue, id)
  local exists = redis.call("HEXISTS", queue.messages, id) == 1
  return exists and Message.present_as(queue.messages, queue.delayed, id) == Message.exists_unfinished
end

local function is_waiting_ancestor(queue, id)
  return WindDown.read(queue, id) or next(JobRecord.read(queue.messages, id).children or {}) and takes_room(queue, id)
end

-- Tries to lend the lender's room to the message `id`, and returns whether it did. Only one unfinished message can borrow it at a
-- time. If the lender has ended, its job record may be gone, so its wind-down records the loan (see queue/lib/jobs/wind_down).
function LentRoom.borrow(queue, lender_id, id)
  local wind_down, job = WindDown.read(queue, lender_id), JobRecord.read(queue.messages, lender_id)
  local lent_to = (wind_down or job).lent_to
  if not (wind_down or job.children) or lent_to and takes_room(queue, lent_to) then
    return false
  elseif wind_down then
    wind_down.lent_to = id
    WindDown.save(queue, lender_id, wind_down)
  else
    JobRecord.mark_room_lent(queue.messages, lender_id, job, id)
  end
  return true
end

-- Returns an upper bound on the number of waiting parents. Each of them is delayed, or has cleanups in `ordering_queue`.
local function room_of_waiting_parents(queue)
  return math.min(redis.call("ZCARD", queue.delayed) + redis.call("ZCARD", queue.ordering_queue), queue.config.max_length)
end

-- Lets Store.admit exceed max_length for the messages that a cleanup publishes while the lender waits for it. One message can
-- borrow the lender's room, and further messages borrow that of other waiting parents.
function LentRoom.allow_borrowing(queue, lender_id)
  if is_waiting_ancestor(queue, lender_id) then
    queue.borrow = function(count, first_id, excess)
      return count == 1 and LentRoom.borrow(queue, lender_id, first_id) or excess <= room_of_waiting_parents(queue)
    end
  end
end

return LentRoom
