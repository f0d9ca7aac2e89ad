-- Reads the clock of Redis. Scripts use no other clock, so all nodes agree on the time, whatever their own clocks say.
local Clock = {}

-- Returns the time as two strings: the milliseconds since 1970, and the microseconds within the current second as six digits.
-- They are cut from the reply of TIME, because formatting a number in Lua costs as much as a Redis command.
function Clock.now_digits()
  local clock = redis.call("TIME")
  local us = clock[2]
  us = #us == 6 and us or string.sub("00000" .. us, -6)
  return clock[1] .. string.sub(us, 1, 3), us
end

-- Milliseconds since 1970, as a number.
function Clock.now_ms()
  local clock = redis.call("TIME")
  return clock[1] * 1000 + math.floor(clock[2] / 1000)
end

return Clock
