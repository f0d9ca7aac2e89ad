// A program of somebody who made a client with @hey-api/openapi-ts. It is run by tests/generated_clients/__main__.py.
import assert from "node:assert/strict";
import { ackMessages, acquireLock, consumeMessages, getValue, publishMessages, putValue, releaseLock } from "./hey";
import { client } from "./hey/client.gen";
import type { LockMode } from "./hey";

client.setConfig({ baseUrl: process.argv[2]! });

const mode: LockMode = "exclusive";
const granted = await acquireLock({ body: { resource: "hey", owner: "alice", mode } });
assert(granted.data && "token" in granted.data);
const refused = await acquireLock({ body: { resource: "hey", owner: "bob", timeout: 0 } });
assert.equal(refused.response?.status, 409);
assert.equal(refused.error?.code, "lock_held");

const published = await publishMessages({ body: { topic: "hey", data: { id: 7 } } });
assert(published.data && "id" in published.data);
const consumed = await consumeMessages({ body: { topic: "hey", wait_ms: 5000 } });
assert(consumed.data && "receipt" in consumed.data);
const receipt = consumed.data.receipt as string;
const acked = await ackMessages({ body: { topic: "hey", receipt } });
assert.equal(acked.data?.ack, true);

const put = await putValue({ body: { key: "hey", value: [1, 2] } });
const found = await getValue({ body: { key: "hey", min_version: put.data!.version } });
assert.deepEqual(found.data?.value, [1, 2]);

const released = await releaseLock({ body: { resource: "hey", owner: "alice" } });
assert(released.data?.released);
