-- Requests with a new request id each. In the body, every %08d stands for the number of the request.
local numbered = {}

-- Returns a function that makes the next request. `id_ttl_ms` is left out for a lock, as the clients do.
function numbered.requests(path, body, id_ttl_ms)
  local headers = { ["Simpul-Request-Id-Ttl-Ms"] = id_ttl_ms }
  -- All bodies have the same length, so the head is formatted once.
  local first = string.format(body, 0, 0, 0)
  local head = string.sub(wrk.format("POST", path, headers, first), 1, -#first - 1)
  local number = 0
  return function()
    number = number + 1
    return head .. string.format(body, number, number, number)
  end
end

return numbered
