--- queue.limit_deliveries: give messages that are in flight their own max_deliveries.
-- Promises: a message keeps its limit until a nack or this script replaces it, or a redrive clears it. A delivery that has
--   already ended is skipped.
-- KEYS: fence queue
-- ARGV:
--   id+: id of a message
--   delivery+: attempt and time of its delivery
--   generation+: generation of its delivery
--   max_deliveries+: its limit
-- Replies:
--   OK
-- Complexity: O(n) with n messages, at most 1000
-- Retry: safe, because a second call stores the same limits

-- Called between a consume and its response, because a consumer that crashes sends no nack that could carry the limit. A limit
-- depends on the task that the payload names. The node decodes the payload, and chooses the limit.
local Memory = require("lib.memory")
local Limits = require("limits")
local Receipt = require("queue.lib.delivery.receipt")
local Queue = require("queue.lib.storage.queue")
local Record = require("queue.lib.storage.record")

local arguments_per_message = 4

local queue, refusal = Queue.open(KEYS.fence, ARGV.fence, KEYS.queue)
if refusal then
  return refusal
end
-- Consuming must also work when Redis is full.
Memory.ignore_maxmemory(queue.due)

local current_generation = Receipt.generation_of(ARGV.fence)
local count = math.min((#ARGV - FIRST.id + 1) / arguments_per_message, Limits.consume_batch_max)
for index = 0, count - 1 do
  local offset = arguments_per_message * index
  local id, delivery, generation = ARGV[FIRST.id + offset], ARGV[FIRST.delivery + offset], ARGV[FIRST.generation + offset]
  local code, delivered = Receipt.look_up(queue, id, delivery, generation, current_generation)
  if code == OK then
    local limited = Record.with_max_deliveries(delivered, ARGV[FIRST.max_deliveries + offset])
    redis.call("HSET", queue.messages, Record.delivery_field .. id, limited)
  end
end
return { OK }
