// A program of somebody who made the types with openapi-typescript. It is run by tests/generated_clients/__main__.py.
import assert from "node:assert/strict";
import createClient from "openapi-fetch";
import type { paths } from "./schema";

const client = createClient<paths>({ baseUrl: process.argv[2]! });

const granted = await client.POST("/lock/acquire", { body: { resource: "fetch", owner: "alice" } });
assert(granted.data && "token" in granted.data);
const token: number = granted.data.token;
const refused = await client.POST("/lock/acquire", { body: { resource: "fetch", owner: "bob", timeout: 0 } });
assert.equal(refused.response.status, 409);
assert.equal(refused.error?.code, "lock_held");
assert.equal(refused.error?.retry, "later");

const published = await client.POST("/queue/publish", { body: { topic: "fetch", data: { id: 7 } } });
assert(published.data && "id" in published.data);
const consumed = await client.POST("/queue/consume", { body: { topic: "fetch", wait_ms: 5000 } });
assert(consumed.data && "receipt" in consumed.data);
assert.equal(consumed.data.id, published.data.id);
assert.deepEqual(consumed.data.message.data, { id: 7 });
const acked = await client.POST("/queue/ack", { body: { topic: "fetch", receipt: consumed.data.receipt } });
assert.equal(acked.data?.ack, true);

const put = await client.POST("/cache/put", { body: { key: "fetch", value: [1, 2] } });
const found = await client.POST("/cache/get", { body: { key: "fetch", min_version: put.data!.version } });
assert.deepEqual(found.data?.value, [1, 2]);
const value = await client.GET("/cache/{key}", { params: { path: { key: "fetch" } } });
assert.deepEqual(value.data, [1, 2]);

const released = await client.POST("/lock/release", { body: { resource: "fetch", owner: "alice", token } });
assert(released.data?.released);
