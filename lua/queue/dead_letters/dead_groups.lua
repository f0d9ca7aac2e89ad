--- queue.dead_groups: group a page of the dead letters by their reason and error.
-- Promises: changes nothing. Errors that differ only in numbers, ids and email addresses form one group, but different HTTP
--   statuses and exit codes form different groups. The whole text is compared, except the end of one that was cut at its length
--   limit. Letters that arrive or leave between pages may be missed or counted twice.
-- KEYS: fence messages dead
-- ARGV:
--   offset: number of letters to skip, from the oldest
-- Replies:
--   OK total next groups[group:text reason:text error:text first_ms:digits last_ms:digits ids:text]: total counts all dead
--     letters, and next is the offset of the following page. reason and error come from the group's newest letter. ids are
--     separated by <nul>, oldest first
-- Complexity: O(log m + n) with m dead letters and n = 400, or fewer if their distinct errors exceed 160 KB
-- Retry: read-only
local Limits = require("limits")
local Record = require("queue.lib.storage.record")

local page_max, page_bytes_max = 400, 160000
local split_bytes_max, cut_step_bytes = 40, 250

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

-- Clients cut an error after a number of characters. JavaScript counts a character of four bytes as two.
local function is_cut_error(text)
  if #text < Limits.nack_error_length_max then
    return false
  end
  local _, continuation_bytes = string.gsub(text, "[\128-\191]", "")
  local _, wide_characters = string.gsub(text, "[\240-\244]", "")
  return #text - continuation_bytes + wide_characters >= Limits.nack_error_length_max
end

-- Clients cut a reason after a number of bytes, and drop a character that this splits.
local function is_cut_reason(text)
  return #text > Limits.name_bytes_max - 4
end

-- Where a text was cut depends on the lengths of its numbers, and the cut may have split an id or an address. So the last bytes
-- are ignored, and the length of the pattern is rounded down.
local function pattern_of_cut(text)
  local pattern = pattern_of(string.sub(text, 1, -split_bytes_max - 1))
  return string.sub(pattern, 1, math.max(#pattern - #pattern % cut_step_bytes, cut_step_bytes))
end

local compared_bytes = 0

-- Returns a function that computes the pattern of each distinct text once.
local function cached_patterns(is_cut)
  local patterns = {}
  return function(text)
    if not patterns[text] then
      patterns[text] = is_cut(text) and pattern_of_cut(text) or pattern_of(text)
      compared_bytes = compared_bytes + #text
    end
    return patterns[text]
  end
end

local pattern_of_reason, pattern_of_error = cached_patterns(is_cut_reason), cached_patterns(is_cut_error)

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
  local name = pattern_of_reason(reason) .. "\0" .. pattern_of_error(text)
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
