--- queue.publish_children: publish the next children of a step, as many as the topic has room for.
-- Promises: each child is published once, in order. No child is dropped to make room for its siblings. If the parent's own
--   topic is full, one child at a time may use the parent's share of max_length.
-- KEYS: fence queue
-- ARGV:
--   stem: common prefix of the children's ids
--   topic_name: name of this topic
--   parent: the parent's queue, id and step, separated by <nul>
--   published: how many children the parent knows to be published
--   count: total number of children
--   offset: index of this call's first child, from 0
--   pending_max: how many children may be unfinished afterwards
--   batch: packed list with id, delay_ms and data of each message. The ids are ignored
--   options?: as in queue.publish
--   reserves?: 1 = reserve memory for the messages, as in queue.publish
--   in_saga?: 1 = the parent or one of its ancestors has cleanups (see queue.on_failure)
--   lender?: id of a waiting job that lends its room in a full topic, as in queue.fan_out
-- Replies:
--   OK published pending stored: the numbers of children that are published so far, are unfinished, and were stored by this
--     call
--   FIELD_INVALID field:text: refused: the topic has subscriptions. field is children_topic
--   TOPIC_FULL (from queue/lib/publishing/store): refused: the messages would exceed the queue's max_length
-- Complexity: O(n log m) with n messages, at most 1000, and m messages of the topic
-- Retry: always safe

-- Called in the children's queue, after queue.children has stored the step in the parent's journal. A child's id is made of the
-- stem, a prefix that all children of the step share, and the child's index. The children form a batch, whose field `positions`
-- counts those that are published (see queue/lib/steps/children). A repeated call skips them.
local Limits = require("limits")
local WaitingConsumers = require("queue.lib.delivery.waiting_consumers")
local EarlyExpiry = require("queue.lib.publishing.early_expiry")
local LentRoom = require("queue.lib.publishing.lent_room")
local MessageList = require("queue.lib.publishing.message_list")
local Options = require("queue.lib.publishing.options")
local Store = require("queue.lib.publishing.store")
local Children = require("queue.lib.steps.children")
local JobRecord = require("queue.lib.storage.job_record")
local Queue = require("queue.lib.storage.queue")

local queue, early_reply = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if early_reply then
  return early_reply
elseif queue.config.subscriptions then
  return { FIELD_INVALID, "children_topic" }
end
local stem, messages = ARGV.stem, cmsgpack.unpack(ARGV.batch)
-- `batch` is the stored record of all the step's children, whereas ARGV.batch has this call's messages. If the record was lost,
-- as when the topic was deleted, ARGV.published keeps earlier children from being published again.
local batch = Children.read(queue, stem, ARGV.published)
-- `repeated` is how many of this call's messages are already published. It is negative if earlier children are still missing.
local repeated = batch.positions - ARGV.offset
local count = math.min(#messages / MessageList.stride - repeated, ARGV.count - batch.positions, ARGV.pending_max - batch.pending)
if queue.config.max_length then
  -- Publish only as many children as fit. But if none is pending, `1 - batch.pending` is 1, so try one anyway, and let the
  -- topic's `overflow` setting decide. Otherwise a topic that is always full would starve the parent.
  count = math.min(count, math.max(queue.config.max_length - Queue.length(queue), 1 - batch.pending))
end
if repeated < 0 or count <= 0 then
  return { OK, batch.positions, batch.pending, 0 }
end
if MessageList.has_delay(messages) then
  local too_late = EarlyExpiry.first_refusal({ queue }, messages, ARGV.options)
  if too_late then
    return too_late
  end
end
-- Returns the id of the n-th child that this call publishes, from 1. Messages that are already published do not count.
local function id_of(nth)
  return Children.child_id(stem, batch.positions + nth - 1)
end

-- A topic that is full of waiting parents could never drain, so a child may borrow the room of a job that waits for it (see
-- queue/lib/publishing/lent_room). ARGV.lender can name an ancestor above the parent. The parent itself lends its room if it is
-- in this topic.
if ARGV.lender ~= "" then
  LentRoom.allow_borrowing(queue, ARGV.lender)
end
local parent_queue, parent_id = Children.parse_parent(ARGV.parent)
local refusal, excess = Store.admit(queue, count, id_of, {})
local is_full = refusal and refusal[1] == TOPIC_FULL
if is_full and parent_queue == ARGV.topic_name and LentRoom.borrow(queue, parent_id, id_of(1)) then
  refusal, excess = nil, 0
end
if refusal then
  return refusal
end

queue.reserves = ARGV.reserves == "1"
-- This first save also registers the topic, which must happen before a job is stored in it. The second one stores the new counts.
Children.save(queue, batch, stem, ARGV.topic_name, ARGV.parent)
Store.drop_oldest(queue, excess)
local options, pending_before = Options.decode(ARGV.options), batch.pending
for number = repeated + 1, repeated + count do
  local id, own_options = id_of(number - repeated), Options.named(options[number])
  -- The child must be kept until the parent has read its result. Its own keep_ms applies after queue.release_children.
  local job = JobRecord.new_child(own_options.keep_ms, ARGV.in_saga == "1")
  own_options.keep_ms = Limits.keep_finished_ms_max
  local _, delay_ms, data = MessageList.get(messages, number)
  if Store.message(queue, id, delay_ms, data, own_options, number) == 1 then
    Children.adopt(queue, batch, stem, id, job)
  end
end
batch.positions = batch.positions + count
Children.save(queue, batch, stem, ARGV.topic_name, ARGV.parent)
WaitingConsumers.wake(queue)
return { OK, batch.positions, batch.pending, batch.pending - pending_before }
