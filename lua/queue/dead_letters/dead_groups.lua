--- queue.dead_groups: group a page of the dead letters by their reason and error.
-- Promises: changes nothing. Errors that differ only in numbers, ids and email addresses form one group, but an HTTP status
--   sets them apart. Letters that come or go between pages may be missed or counted twice.
-- KEYS: fence messages dead
-- ARGV:
--   offset: number of letters to skip, from the oldest
-- Replies:
--   OK total next groups[group:text reason:text error:text first_ms:digits last_ms:digits ids:text]: next is the offset of the
--     following page; reason and error are those of the newest letter; ids are oldest first, with a <nul> between them
-- Complexity: O(log m + n) with m dead letters and n = 400
-- Retry: read-only
local Record = require("queue.lib.storage.record")

local page_max, compared_bytes_max = 400, 100

-- The quotes around an address count as part of it, because Python chooses them by its characters.
local address_character = "[%w%.%+%-_'\"\128-\255]"
local email_address = "%f" .. address_character .. address_character .. "+@[%w%-\128-\255]+%." .. address_character .. "+"

-- The user and host of a URL stay, so that errors of different servers are different groups.
local function without_addresses(word)
  return string.find(word, "://", 1, true) and word or (string.gsub(word, email_address, "@"))
end

-- What the errors of a group have in common.
local function pattern_of(text)
  text = string.sub(text, 1, 4 * compared_bytes_max)
  if string.find(text, "@", 1, true) then
    text = string.gsub(text, "%S+", without_addresses)
  end
  local lower = string.lower(text)
  local is_http = string.find(lower, "http", 1, true) or string.find(lower, "status", 1, true)
  local status = is_http and string.match(text, "%f[%w][45]%d%d%f[%W]") or ""
  return status .. "\0" .. string.sub(string.gsub(text, "%x*%d[%x%-]*", "#"), 1, compared_bytes_max)
end

local page = redis.call("ZRANGE", KEYS.dead, ARGV.offset, ARGV.offset + page_max - 1, "WITHSCORES")
local fields = {}
for at = 1, #page, 2 do
  fields[at], fields[at + 1] = Record.delivery_field .. page[at], Record.reason_field .. page[at]
end
local found = page[1] and redis.call("HMGET", KEYS.messages, unpack(fields))
local patterns, by_name, groups = {}, {}, {}
for at = 1, #page, 2 do
  local id, died_ms = page[at], page[at + 1]
  local text, reason = Record.error_of(found[at] or ""), Record.without_claim(found[at + 1])
  patterns[text] = patterns[text] or pattern_of(text)
  patterns[reason] = patterns[reason] or pattern_of(reason)
  local name = patterns[reason] .. patterns[text]
  local group = by_name[name]
  if not group then
    group = { name = string.sub(redis.sha1hex(name), 1, 12), first_ms = died_ms, ids = {} }
    by_name[name], groups[#groups + 1] = group, group
  end
  group.reason, group.error, group.last_ms = reason, text, died_ms
  group.ids[#group.ids + 1] = id
end
local reply = { OK, redis.call("ZCARD", KEYS.dead), ARGV.offset + #page / 2 }
for _, group in ipairs(groups) do
  local ids = table.concat(group.ids, "\0")
  for _, value in ipairs({ group.name, group.reason, group.error, group.first_ms, group.last_ms, ids }) do
    reply[#reply + 1] = value
  end
end
return reply
