// Handlers of real libraries' errors take the same branch in a replay, and the journal gets none of their secrets.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createServer } from "node:http";
import { test } from "node:test";

import { GetObjectCommand, NoSuchBucket, NoSuchKey, S3Client, S3ServiceException } from "@aws-sdk/client-s3";
import { PrismaClientKnownRequestError } from "@prisma/client-runtime-utils";
import axios, { AxiosError } from "axios";
import { GaxiosError, request } from "gaxios";
import Stripe from "stripe";
import { z, ZodError } from "zod";

import { closedAddress, durable, internals, listen, range, shorten, until } from "./helpers.mjs";

const SECRET = "hunter4242";
const headers = { Authorization: `Bearer ${SECRET}` };

/** Refuses every request, and echoes its secrets. */
function refuse(incoming, response) {
  response.setHeader("Set-Cookie", `id=${SECRET}`);
  const token = incoming.headers["x-amz-security-token"];
  if (token) {
    const fields = `<Code>NoSuchKey</Code><Message>No label.</Message><CanonicalRequest>${token}</CanonicalRequest>`;
    return response.writeHead(404).end(`<Error>${fields}</Error>`);
  }
  const payment_intent = { id: "pi_1", client_secret: SECRET, description: SECRET };
  const error = { type: "card_error", code: "card_declined", decline_code: "lost_card", message: "Declined." };
  response.writeHead(402, { "Content-Type": "application/json" });
  response.end(JSON.stringify({ error: { ...error, payment_intent } }));
}

async function getLabel(address) {
  const credentials = { accessKeyId: SECRET, secretAccessKey: SECRET, sessionToken: SECRET };
  const s3 = new S3Client({ endpoint: `http://${address}`, region: "eu-west-1", credentials, forcePathStyle: true });
  await s3.send(new GetObjectCommand({ Bucket: "labels", Key: "7" })).finally(() => s3.destroy());
}

function charge(address) {
  const [host, port] = address.split(":");
  const stripe = new Stripe(`sk_test_${SECRET}`, { host, port, protocol: "http", maxNetworkRetries: 0 });
  return stripe.paymentIntents.create({ amount: 1, currency: "eur", description: SECRET });
}

const askGoogle = (address) =>
  request({ url: `http://${address}/?key=${SECRET}`, method: "POST", headers, data: { card: SECRET } });
const throwing = (error) => () => Promise.reject(error);

class OutOfStock extends Error {
  skus = ["tea", "milk"];
  stores = new Set(["north"]);
  tokens = [SECRET];
  sent = [`Bearer ${SECRET}`, `https://ada:${SECRET}@shop.test`];
}

const CASES = {
  gaxios: [askGoogle, (e) => e instanceof GaxiosError && [e.status, e.response.data.error.code]],
  "gaxios without a connection": [
    async () => askGoogle(await closedAddress()),
    (e) => e instanceof GaxiosError && e.code,
  ],
  "the AWS SDK": [
    getLabel,
    (e) => [
      e instanceof NoSuchKey,
      e instanceof S3ServiceException,
      e instanceof NoSuchBucket,
      e.$metadata.httpStatusCode,
    ],
  ],
  axios: [
    (address) => axios.post(`http://${address}/?key=${SECRET}`, { card: SECRET }, { headers, proxy: false }),
    (e) => e instanceof AxiosError && axios.isAxiosError(e) && [e.response.status, e.response.data.error.code],
  ],
  stripe: [charge, (e) => e instanceof Stripe.errors.StripeCardError && [e.code, e.decline_code, e.statusCode]],
  zod: [
    () => z.object({ pin: z.number(), user: z.object({ mail: z.email() }) }).parse({ pin: SECRET, user: {} }),
    (e) => e instanceof ZodError && [e.issues.map(({ code, path }) => [code, path]), z.flattenError(e)],
  ],
  "zod with many issues": [() => z.array(z.number()).parse(range(300).map(() => SECRET)), (e) => e instanceof ZodError],
  Prisma: [
    throwing(
      new PrismaClientKnownRequestError("Unique constraint failed on the fields: (`email`)", {
        code: "P2002",
        clientVersion: "7.0.0",
        meta: { target: ["email"], row: SECRET },
      }),
    ),
    (e) => e instanceof PrismaClientKnownRequestError && [e.code, e.meta.target],
  ],
  "a command": [
    () =>
      execFileSync(process.execPath, ["-e", "console.log(process.env.PIN); process.exit(3)"], { env: { PIN: SECRET } }),
    (e) => e.status,
  ],
  "an own class with lists": [throwing(new OutOfStock("sold out")), (e) => [e.skus, e.stores.has("north")]],
};

for (const [title, [fail, examine]] of Object.entries(CASES)) {
  test(`the handler of an error of ${title} sees the same in a replay, and no secret is stored`, async (t) => {
    const address = await listen(t, createServer(refuse));
    const { job, events } = await durable(t, async ({ step, sleep }) => {
      await step("charge", () => fail(address)).catch((error) => events.push(examine(error)));
      await sleep("nap", 30);
    });
    await until(async () => {
      const { state, error } = await job.status();
      assert.ok(!error && state !== "dead", error);
      return state === "done";
    });
    assert.ok(events[0]);
    assert.deepEqual(events, [events[0], events[0]]);
    const stored = JSON.stringify((await job.status()).journal);
    assert.match(stored, /charge \(failure 1\).*"classes"/);
    assert.doesNotMatch(stored, new RegExp(SECRET));
  });
}

/** Makes the worker store errors without what 0.19.0 did not have. */
function storeLikeLastRelease(t) {
  const { copyOf } = internals("steps/failures/error-copies");
  shorten(t, "steps/failures/error-copies", "copyOf", (thrown) => ({ ...copyOf(thrown), brands: undefined }));
  shorten(t, "steps/failures/instance-checks", "failsOwnInstanceCheck", () => undefined);
}

async function refundOrShip(t, fail, type) {
  const address = await listen(t, createServer(refuse));
  const context = await durable(t, async ({ step, sleep }) => {
    const effect = await step("charge", () => fail(address)).catch((e) => (e instanceof type ? "refund" : "ship"));
    await step(effect, () => context.events.push(effect));
    await sleep("nap", 30);
  });
  return context;
}

test("an error of the AWS SDK that 0.19.0 has stored enters its handler", async (t) => {
  storeLikeLastRelease(t);
  const { job, events } = await refundOrShip(t, getLabel, S3ServiceException);
  await job.result();
  assert.deepEqual(events, ["refund"]);
});

test("an error of gaxios that 0.19.0 has stored makes the job wait instead of shipping", async (t) => {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
  storeLikeLastRelease(t);
  const { job, events } = await refundOrShip(t, askGoogle, GaxiosError);
  await until(async () => events.length > 1 || /without its class.*name or code/.test((await job.status()).error));
  assert.deepEqual([events, (await job.status()).state], [["refund"], "delayed"]);
});
