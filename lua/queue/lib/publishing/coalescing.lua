-- Publishes messages with the option `coalesce`, which merges repeated requests for the same work into one message.
--
-- Nodes compute a group from a message's task and ordering key (simpul_server/queue/publishing/coalesce.py). If the group's
-- newest message was never delivered, a new message replaces its content instead of being added.
--
-- The group's coalesce_field names that newest message (see queue/lib/storage/record). A delivery does not change the field, so
-- scripts check the message itself to see whether it can be replaced. Job.finish deletes the field when the message ends or
-- becomes a dead letter.
local MessageList = require("queue.lib.publishing.message_list")
local Options = require("queue.lib.publishing.options")
local Store = require("queue.lib.publishing.store")
local JobRecord = require("queue.lib.storage.job_record")
local Message = require("queue.lib.storage.message")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local Coalescing = {}

-- The positions of two further options that only coalescing messages have (see queue/lib/publishing/options).
Coalescing.group_option, Coalescing.max_delay_option = 6, 7
-- The result that a publish reports for a message that replaced another message's content.
Coalescing.coalesced = 2

-- Returns the decoded coalesce_field of a group, if the message that it names was never delivered.
local function find_replaceable(queue, group)
  local newest = Record.read_packed(queue.messages, Record.coalesce_field .. group)
  return newest.id and redis.call("HEXISTS", queue.messages, Record.delivery_field .. newest.id) == 0 and newest
end

-- Replaces a message's payload and headers. The message keeps its id, state, position and priority. It now stands for both
-- requests, so it gets the later expiry and the longer keep_ms. The old record is not read, so this uses no read budget.
local function replace_content(queue, newest, data, options)
  local id, messages = newest.id, queue.messages
  local _, expires_at = Store.record_with(queue, options, "")
  local expiry = tonumber(redis.call("ZSCORE", queue.expiring, id))
  expires_at = expiry and expires_at > 0 and math.max(expires_at, math.floor(expiry)) or 0
  local record = Record.new(newest.first_ms, newest.priority, expires_at, options.key, options.headers, data)
  -- This write must come first, because a full Redis refuses only a script's first write (see lib/memory).
  redis.call("HSET", messages, id, record)
  local job, topic_keep_ms = JobRecord.read(messages, id), queue.config.keep_finished_ms or 0
  if (options.keep_ms or topic_keep_ms) > (job.keep_ms or topic_keep_ms) then
    JobRecord.set_keep_ms(messages, id, job, options.keep_ms)
  end
  if expires_at > 0 then
    redis.call("ZADD", queue.expiring, expires_at, id)
  elseif expiry then
    redis.call("ZREM", queue.expiring, id)
  end
end

-- Checks that the queue has room, and drops old messages if its settings say so. A message that replaces another needs no room.
-- Returns a refusal, or nil.
local function make_room_for_new(queue, messages, lists, present)
  local new_ids, has_message = {}, {}
  for number = 1, #messages / MessageList.stride do
    local group = lists[number] and lists[number][Coalescing.group_option]
    if not (group and (has_message[group] or find_replaceable(queue, group))) then
      new_ids[#new_ids + 1] = (MessageList.get(messages, number))
    end
    has_message[group or ""] = true
  end
  local refusal, excess = Store.admit(queue, #new_ids, function(number)
    return new_ids[number]
  end, present)
  if not refusal then
    Queue.mark_special(queue)
    Queue.mark_jobs(queue)
    Store.drop_oldest(queue, excess)
  end
  return refusal
end

-- Publishes all of the messages or none. The queue must not be a subscription, and the caller must wake its consumers. `messages`
-- is a flat list (see queue/lib/publishing/message_list), and `lists` has each message's options.
--
-- Returns a refusal, or nil and a table for each message. In that table, `id` is the id under which the content is stored, and
-- `stored` is either Coalescing.coalesced or a result as in queue.publish.
function Coalescing.publish(queue, messages, lists)
  local present, results = {}, {}
  local refusal = make_room_for_new(queue, messages, lists, present)
  if refusal then
    return refusal
  end
  for number = 1, #messages / MessageList.stride do
    local id, delay_ms, data = MessageList.get(messages, number)
    local options, group, result = Options.named(lists[number]), lists[number] and lists[number][Coalescing.group_option], 1
    -- If the id already exists, this request is a late retry. Its content must not replace that of newer requests.
    local newest = group and redis.call("HEXISTS", queue.messages, id) == 0 and find_replaceable(queue, group)
    if newest then
      replace_content(queue, newest, data, options)
      id, result = newest.id, Coalescing.coalesced
    elseif present[id] or Store.message(queue, id, delay_ms, data, options, number) == 0 then
      result = Message.present_as(queue.messages, queue.delayed, id)
    elseif group then
      local packed_newest = cmsgpack.pack({ id = id, first_ms = queue.now_digits, priority = options.priority })
      JobRecord.create_coalescing(queue.messages, id, options.keep_ms, group)
      redis.call("HSET", queue.messages, Record.coalesce_field .. group, packed_newest)
    end
    results[number] = { id = id, stored = result }
  end
  return nil, results
end

return Coalescing
