--- queue.save_report: store a node's report about topics.
-- Promises: the previous report is replaced.
-- KEYS: fence report+
-- ARGV:
--   report: message rates, or depth and oldest message of each topic, packed
--   keep_ms: how long the report is valid, ms
-- Replies:
--   OK: the report is stored, and any node can read it with queue.reports
-- Complexity: O(n) with n topics
redis.call("SET", KEYS[FIRST.report], ARGV.report, "PX", ARGV.keep_ms)
return { OK }
