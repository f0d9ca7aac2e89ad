-- One read, the same every time: METHOD PATH [BODY]. wrk builds it once, so the script costs nothing.
require("report")

function init(args)
  wrk.method, wrk.path, wrk.body = args[1], args[2], args[3]
end
