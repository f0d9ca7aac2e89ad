-- What a cache entry records about its value (see cache/lib/entry). It is empty, or has three lines:
--
--   maker  a number for the function that has computed the value, or empty. Clients compare it with their own
--   tags   the value's tags, separated by tabs, which no tag contains
--   notes  opaque bytes up to the end, with which a client restores what JSON cannot express
--
-- A tag lists the version that was tagged. The entry records its tags too, so that they still apply after a change that gives
-- the value a new version, such as an increment.
local Entry = require("cache.lib.entry")
local Limits = require("limits")

local EntryMetadata = {}

local tag_separator = "\t"
-- Precedes the tag in its Redis key.
local tag_key_infix = "}:tag:"
local maker_bytes_max = 10

function EntryMetadata.format(maker, tags, notes)
  if maker == "" and tags == "" and notes == "" then
    return ""
  end
  return maker .. "\n" .. tags .. "\n" .. notes
end

-- Returns the maker, the tags and the notes. Each is a text, which may be empty.
function EntryMetadata.parse(metadata)
  if metadata == "" then
    return "", "", ""
  end
  local maker, tags, notes_at = string.match(metadata, "^(%d*)\n([^\n]*)\n()")
  return maker, tags, string.sub(metadata, notes_at)
end

-- The line of tags for the Redis keys from keys[first] to keys[last].
function EntryMetadata.tags_of_keys(keys, first, last)
  local tags = {}
  for at = first, last do
    local _, infix_end = string.find(keys[at], tag_key_infix, 1, true)
    tags[#tags + 1] = string.sub(keys[at], infix_end + 1)
  end
  return table.concat(tags, tag_separator)
end

-- Reads the line of tags without a large value. `head` is the result of Entry.read_head.
function EntryMetadata.read_tags(entry, head)
  local up_to_notes_bytes = maker_bytes_max + 1 + Limits.tags_max * (Limits.name_bytes_max + 1)
  local _, tags = EntryMetadata.parse(Entry.read_metadata(entry, head, up_to_notes_bytes))
  return tags
end

-- Whether a line of tags has the tag whose Redis key is `tag`.
function EntryMetadata.has_tag(tags, tag)
  local wanted = tag_separator .. EntryMetadata.tags_of_keys({ tag }, 1, 1) .. tag_separator
  return string.find(tag_separator .. tags .. tag_separator, wanted, 1, true) ~= nil
end

return EntryMetadata
