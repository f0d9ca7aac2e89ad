-- The stored form of a schedule.
--
-- The Redis keys `schedules`, `schedule_names` and `timetable` identify a schedule by the member topic<nul>name. The hash
-- `schedules` has its definition: first the part that determines when it publishes, then a line break and the rest.
local Schedule = {}

function Schedule.topic_of(member)
  return string.match(member, "^[^%z]*")
end

function Schedule.name_of(member, topic)
  return string.sub(member, #topic + 2)
end

-- Returns the ZRANGEBYLEX bounds that select a topic's schedules. Unless `after` is empty, the range starts after that name.
function Schedule.range_of(topic, after)
  local from = after == "" and "[" .. topic .. "\0" or "(" .. topic .. "\0" .. after
  return from, "(" .. topic .. "\1"
end

function Schedule.definition(times, spec)
  return times .. "\n" .. spec
end

function Schedule.times_of(definition)
  return string.match(definition, "^[^\n]*")
end

return Schedule
