--- queue.dead_groups: group a page of the dead letters by their reason and error.
-- Promises: changes nothing. Errors that differ only in numbers, ids and email addresses form one group, but different HTTP
--   statuses and exit codes form different groups. The whole text is compared. Letters that arrive or leave between pages may
--   be missed or counted twice.
-- KEYS: fence messages dead
-- ARGV:
--   offset: number of letters to skip, from the oldest
-- Replies:
--   OK total next groups[group:text reason:text error:text first_ms:digits last_ms:digits ids:text]: total counts all dead
--     letters, and next is the offset of the following page. reason and error come from the group's newest letter. ids are
--     separated by <nul>, oldest first
-- Complexity: O(log m + n) with m dead letters and n = 400, or fewer if their distinct errors exceed 160 KB
-- Retry: read-only
local Record = require("queue.lib.storage.record")

local page_max, page_bytes_max = 400, 160000

-- Quotes count as part of an email address, because Python's repr chooses ' or " depending on the characters of the address.
local address_character = "[%w%.%+%-_'\"\128-\255]"
local email_address = "%f" .. address_character .. address_character .. "+@[%w%-\128-\255]+%." .. address_character .. "+"

-- Replaces the email addresses in a word with "@". A URL keeps its user@host, so that errors of different servers stay apart.
local function without_addresses(word)
  return string.find(word, "://", 1, true) and word or (string.gsub(word, email_address, "@"))
end

-- Returns the pattern by which an error is grouped: its HTTP status and exit code, if any, and its text, with placeholders for
-- email addresses, numbers and hexadecimal ids.
local function pattern_of(text)
  if string.find(text, "@", 1, true) then
    text = string.gsub(text, "%S+", without_addresses)
  end
  local lower = string.lower(text)
  local is_http = string.find(lower, "http", 1, true) or string.find(lower, "status", 1, true)
  local status = is_http and string.match(text, "%f[%w][45]%d%d%f[%W]") or ""
  local exit_code = string.match(lower, "exit code (%d+)") or ""
  -- The frontier %f keeps the time linear in a long run of the letters a to f.
  return status .. " " .. exit_code .. "\0" .. string.gsub(text, "%f[%x]%x*%d[%x%-]*", "#")
end

local patterns, compared_bytes = {}, 0

local function cached_pattern_of(text)
  if not patterns[text] then
    patterns[text] = pattern_of(text)
    compared_bytes = compared_bytes + #text
  end
  return patterns[text]
end

local page = redis.call("ZRANGE", KEYS.dead, ARGV.offset, ARGV.offset + page_max - 1, "WITHSCORES")
local fields = {}
for at = 1, #page, 2 do
  fields[at], fields[at + 1] = Record.delivery_field .. page[at], Record.reason_field .. page[at]
end
local found = page[1] and redis.call("HMGET", KEYS.messages, unpack(fields))
local by_name, groups, examined = {}, {}, 0
for at = 1, #page, 2 do
  if compared_bytes >= page_bytes_max then
    break
  end
  examined = examined + 1
  local id, died_ms = page[at], page[at + 1]
  local text, reason = Record.error_of(found[at] or ""), Record.without_claim(found[at + 1])
  local name = cached_pattern_of(reason) .. "\0" .. cached_pattern_of(text)
  local group = by_name[name]
  if not group then
    group = { name = string.sub(redis.sha1hex(name), 1, 12), first_ms = died_ms, ids = {} }
    by_name[name], groups[#groups + 1] = group, group
  end
  group.reason, group.error, group.last_ms = reason, text, died_ms
  group.ids[#group.ids + 1] = id
end
local reply = { OK, redis.call("ZCARD", KEYS.dead), ARGV.offset + examined }
for _, group in ipairs(groups) do
  local ids = table.concat(group.ids, "\0")
  for _, value in ipairs({ group.name, group.reason, group.error, group.first_ms, group.last_ms, ids }) do
    reply[#reply + 1] = value
  end
end
return reply
