-- Names the fields of the hash `task_counts`, which has a queue's task statistics in time buckets.
--
-- The field `<minutes>:<number>` has the counts of one bucket of that many minutes. Buckets are numbered from 1970, and the field
-- `<minutes>:latest` has the number of the newest.
local TaskSlots = {}

-- The length of a bucket, and how many buckets are kept. The short ones cover an hour, and the long ones a day.
TaskSlots.short_minutes, TaskSlots.short_kept = 5, 12
TaskSlots.long_minutes, TaskSlots.long_kept = 60, 24

function TaskSlots.number_at(now_ms, minutes)
  return math.floor(now_ms / 60000 / minutes)
end

-- Returns the name of a bucket's field. `number` may also be "latest".
function TaskSlots.field(minutes, number)
  return minutes .. ":" .. number
end

return TaskSlots
