-- Stores the values of cache.put_many and cache.put_many_with_notes, whose headers describe the arguments and the reply.
local CacheReply = require("cache.lib.cache_reply")
local Entry = require("cache.lib.entry")
local EntryMetadata = require("cache.lib.entry_metadata")
local Evictable = require("cache.lib.evictable")
local KeyIndex = require("cache.lib.key_index")
local Clock = require("lib.clock")
local CounterLoss = require("lib.counter_loss")
local Idempotency = require("lib.idempotency")

local PutMany = {}

-- `keys` and `args` are those of the script. Each entry has the arguments value, ttl_ms and if_version, and then notes if the call
-- `has_notes`. The table `call` also has:
-- * first_entry and first_value: the positions of the first entry in `keys`, and of its value in `args`
-- * counter: the last version that the partition has issued
-- * versions, names, evictable and outcome: those Redis keys
-- * is_evictable, is_skipped, fence, channel, fingerprint and keep_ms: those arguments
function PutMany.store(keys, args, call)
  if call.fingerprint ~= "" then
    local early_reply = Idempotency.find_outcome(call.outcome, call.fingerprint)
    if early_reply then
      return early_reply
    end
  end
  if CounterLoss.is_lost(call.counter, call.fence) then
    return { FENCE_MISSING }
  end

  local versions, names, channel, counter = call.versions, call.names, call.channel, call.counter
  local is_skipped, is_evictable, has_notes = call.is_skipped, call.is_evictable, call.has_notes
  local now_ms = is_evictable and Clock.now_ms()
  local marks = is_evictable and Entry.empty_marks .. Entry.evictable_mark or ""
  local args_per_entry = has_notes and 4 or 3
  local no_maker, no_tags = "", ""
  local reply, value_at = { OK }, call.first_value
  for at = call.first_entry, #keys do
    local entry, value, ttl_ms, if_version = keys[at], args[value_at], args[value_at + 1], args[value_at + 2]
    local mismatch = Entry.version_against(entry, if_version)
    if mismatch then
      reply[#reply + 1] = 0
      reply[#reply + 1] = tonumber(mismatch)
    elseif is_skipped then
      Entry.skip(entry, versions, channel)
      reply[#reply + 1] = 1
      reply[#reply + 1] = CacheReply.skipped
    else
      KeyIndex.keep_name(counter, names, entry)
      local version, numeral = Entry.next_version(versions)
      local metadata = has_notes and EntryMetadata.format(no_maker, no_tags, args[value_at + 3]) or ""
      Entry.write(entry, numeral, Entry.format(numeral .. marks, metadata, value), ttl_ms, channel)
      if is_evictable then
        Evictable.add(call.evictable, entry, #metadata + #value, now_ms)
      end
      reply[#reply + 1] = 1
      reply[#reply + 1] = version
    end
    value_at = value_at + args_per_entry
  end
  if call.fingerprint == "" or is_skipped then
    return reply
  end
  if is_evictable then
    local outcome_bytes = 5 * #reply -- an estimate
    Evictable.add(call.evictable, call.outcome, outcome_bytes, now_ms)
  end
  return Idempotency.keep_outcome(call.outcome, call.fingerprint, call.keep_ms, reply)
end

return PutMany
