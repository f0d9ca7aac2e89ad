// The types that the package exports. test_package.py only compiles this.
import {
  currentJob,
  type JobFailed,
  type Jsonified,
  type Message,
  type RateLimitVerdict,
  Reject,
  Retry,
  type Simpul,
  type Stored,
  type StreamItem,
  type Transformer,
  type WithReceipt,
} from "simpul";

type Same<Left, Right> = (<T>() => T extends Left ? 1 : 2) extends <T>() => T extends Right ? 1 : 2 ? true : false;
const same = <Left, Right>(isSame: Same<Left, Right> & true) => isSame;

declare class Money {
  cents: number;
  format(): string;
}
interface Row {
  id: number;
  paidAt: Date | null;
  sentAt?: Date;
  lines: readonly { price: Money; link: URL }[];
  pair: [Date, undefined];
  extra: unknown;
}
same<
  Jsonified<Row>,
  {
    id: number;
    paidAt: string | null;
    sentAt?: string;
    lines: { price: { cents: number }; link: string }[];
    pair: [string, null];
    extra: unknown;
  }
>(true);
same<Jsonified<"a" | void>, "a" | null>(true);
same<Jsonified<Record<string, Date>>, Record<string, string>>(true);
same<Jsonified<Map<string, string>>, never>(true);

export async function parent(sp: Simpul, returnFailures: boolean) {
  const { child, children, retrying, onFailure } = currentJob();
  const tasks = sp.tasks<{ count(text: string): Promise<number>; title(): string }>("t");
  const [count, title] = [tasks.call("count", ["a"]), tasks.call("title", [])];
  await retrying({ timeoutMs: 5 }).step("timed", ({ signal }) => signal.throwIfAborted());
  // @ts-expect-error only a step with a timeout gets a signal
  await retrying({ attempts: 2 }).step("untimed", (attempt: { signal: AbortSignal }) => attempt.signal.aborted);
  const retried = await retrying({ attempts: 2 }).step("a", async () => [1]);
  same<typeof retried, number[]>(true);
  const single = await child("b", count);
  same<typeof single, number>(true);
  const pair = await children("c", [count, title]);
  same<typeof pair, [number, string]>(true);
  const counts = ["a", "b"].map((text) => tasks.call("count", [text]));
  const many = await children("d", counts);
  same<typeof many, number[]>(true);
  const outcomes = await children("e", counts, { returnFailures });
  same<typeof outcomes, (number | JobFailed)[]>(true);
  // @ts-expect-error: the argument has the wrong type
  await onFailure("f", tasks.call("count", [1]));
}

export async function job(sp: Simpul) {
  const { step, waitForAny } = currentJob();
  const untyped = await waitForAny(["approved", "rejected"]);
  same<typeof untyped.name, "approved" | "rejected">(true);
  const typed = await waitForAny<{ approved: { by: string }; rejected: string }>(["approved", "rejected"]);
  const who: string = typed.name === "approved" ? typed.data.by : typed.data;
  // @ts-expect-error: a step returns a Date as a string
  const date: Date = await step(who, () => new Date());
  const found = await step("find", () => [{ at: date }].find(Boolean));
  same<typeof found, { at: string } | undefined>(true);
  const retried = await currentJob()
    .retrying()
    .step("retried", () => date);
  same<typeof retried, string>(true);
  const transformed = await currentJob<"transformer">().step("kept", () => date);
  same<typeof transformed, Date>(true);
  const row: Jsonified<Row> | undefined = await sp.cache.getOrPut(
    "row",
    {},
    async (): Promise<Row | undefined> => undefined,
  );
  return [date, row];
}

export async function resultsHaveTheirStoredType(sp: Simpul, transformer: Transformer) {
  type Reports = { build(): Promise<{ at: Date; id: bigint }>; clear(): Promise<void> };
  const plain = sp.tasks<Reports>("plain");
  const result = await (await plain.enqueue("build", [])).result();
  same<typeof result, { at: string; id: bigint }>(true);
  const ofChild = await currentJob().child("build", plain.call("build", []));
  same<typeof ofChild, typeof result>(true);
  const nothing: Promise<void> = (await plain.enqueue("clear", [])).result();
  const kept = await (await sp.tasks<Reports>("kept", { transformer }).enqueue("build", [])).result();
  same<typeof kept, { at: Date; id: bigint }>(true);
  return nothing;
}

export class CardDeclined extends Reject {
  constructor(cause: Error) {
    super("declined", { cause });
    this.name = "CardDeclined";
  }
}
export class BankBusy extends Retry {
  constructor() {
    super();
    this.name = "BankBusy";
  }
}
export class Refused extends Reject {
  override readonly name = "Reject";
}
export const delayOf = (error: Reject | Retry | JobFailed) => (error.name === "Retry" ? error.delayMs : 0);
const isReject = (error: Error): error is Reject => error instanceof Reject;
export const messageOf = (error: Error) => (isReject(error) ? "rejected" : error.message);
export const reasonOf = (error: Error) => (error instanceof Reject ? "rejected" : error.message);

export async function administer(sp: Simpul, rows: Record<string, Row>) {
  const [peeked] = await sp.topic<Row>("t").peek("dead");
  same<typeof peeked.message.data, Row>(true);
  await sp.cache.putMany(rows);
  const values = await sp.cache.getMany<number>(new Set(["a"]));
  same<typeof values, Map<string, number>>(true);
  // @ts-expect-error: messages in flight cannot be purged
  await sp.topic("t").purge("inflight");
  // @ts-expect-error: there is no such order
  await sp.topics("", { sort: "size" });
}

export async function collections(sp: Simpul, rows: { id: string }[], ofInterface: Row, ids: ReadonlySet<string>) {
  const pairs = rows.map((row) => [row.id, row]);
  await sp.cache.putMany(pairs);
  await sp.cache.putMany(rows.map((row) => [row.id, row]));
  await sp.cache.putMany(ofInterface);
  await sp.cache.putMany({ a: 1 });
  await sp.cache.putMany(new Map([["a", 1]]));
  // @ts-expect-error: these are no pairs
  await sp.cache.putMany(rows);
  // @ts-expect-error: an await is missing
  await sp.cache.putMany(Promise.resolve(pairs));
  await sp.withLock(ids, () => sp.cache.invalidate(ids));
  await sp.topic("t").purge(ids);
  await sp.topic("t").redrive({ ids, restart: true });
  await sp.tasks("t").enqueue("run", [], { kwargs: ofInterface });
}

export async function resetRateLimitIsBothBooleanAndVoid(sp: Simpul): Promise<void> {
  const stub: Pick<Simpul, "resetRateLimit"> = { resetRateLimit: async () => {} };
  const found: boolean = await stub.resetRateLimit("login", { perMs: 1000 });
  if (found) return sp.resetRateLimit("login", { perMs: 1000 });
}

export function bulkMessagesHaveTheTypeOfTheirTopic(sp: Simpul): void {
  sp.topic<Row>("rows").bulkWorker(([message]) => {
    same<typeof message.data, Row>(true);
    try {
      // @ts-expect-error: a bulk worker has no steps
      message.step("insert", () => 1);
    } catch (error) {
      message.nack({ error });
    }
  });
}

export async function receiptIsNoFieldOfAVerdict(sp: Simpul): Promise<unknown> {
  const verdict = await sp.rateLimit("model", { limit: 10, perMs: 1000 });
  const fields: Record<string, number | boolean> = { ...verdict };
  const labels: Record<keyof RateLimitVerdict, 0> = { allowed: 0, remaining: 0, retryAfterMs: 0, uncounted: 0 };
  const stub: Pick<Simpul, "rateLimit"> = { rateLimit: async () => ({ allowed: true, remaining: 1, retryAfterMs: 0 }) };
  const several = await sp.rateLimits("model", [{ limit: 10, perMs: 1000 }]);
  same<keyof typeof verdict | keyof typeof several, "allowed" | "remaining" | "retryAfterMs" | "uncounted">(true);
  return [fields, labels, stub, several];
}

export async function annotatedVerdictHasAReceipt(sp: Simpul): Promise<number> {
  const verdict: RateLimitVerdict & WithReceipt = await sp.rateLimit("model", { limit: 10, perMs: 1000 });
  same<typeof verdict.receipt, string | undefined>(true);
  return sp.correctRateLimit(verdict.receipt, { cost: 2 });
}

export async function verdictNeedsNoCast(sp: Simpul): Promise<void> {
  await sp.correctRateLimit(await sp.rateLimit("model", { limit: 10, perMs: 1000 }), { cost: 2 });
  await sp.correctRateLimit(await sp.rateLimits("model", [{ limit: 10, perMs: 1000 }]), { cost: 2 });
  same<Parameters<Simpul["correctRateLimit"]>[0], string | undefined>(true);
}

export async function streamItemsNarrowByKind(sp: Simpul, lastEventId: string | null): Promise<void> {
  currentJob().emit("token");
  sp.topic("t").worker(({ emit }) => emit({ text: "token" }));
  for await (const item of sp.job("t", "a").stream<string>({ after: lastEventId })) {
    same<typeof item, StreamItem<string>>(true);
    if (item.kind === "value") same<typeof item.value, string>(true);
  }
}

export function doubleOfAJobNeedsNoEmit(double: Omit<Message, "emit">): Message[] {
  const stub: typeof currentJob = () => double;
  const injected = (job = currentJob()) => job;
  return [double, stub(), injected(double)];
}

/** A program's doubles need not have these fields. */
export function doubleOfAListedTopicNeedsNoPause(
  double: Omit<Awaited<ReturnType<Simpul["topics"]>>[number], "paused_in" | "paused_out">,
): ReturnType<Simpul["topics"]> {
  return Promise.resolve([double]);
}

type Json = string | number | boolean | null | Json[] | { [key: string]: Json };
type OptionalJson = string | number | boolean | null | { [key: string]: OptionalJson | undefined } | OptionalJson[];
type Expression = number | ["+", Expression, Expression];
interface Thread {
  at: Date;
  replies: Thread[];
}

export async function recursiveTypes(sp: Simpul, json: Json, optional: OptionalJson, sum: Expression, thread: Thread) {
  const { step } = currentJob();
  const ofStep: Json = await step("a", () => json);
  const cached: OptionalJson = await sp.cache.getOrPut("b", {}, async () => optional);
  const ofJob: Json = await (await sp.tasks<{ load(): Promise<Json> }>("t").enqueue("load", [])).result();
  const expression: Expression = await step("c", () => sum);
  const row = await step("d", () => ({ json, thread }));
  const at: string = row.thread.replies[0].replies[0].at;
  // @ts-expect-error: a Date beside a recursive type still becomes a string
  const changed: Thread = row.thread;
  return [ofStep, cached, ofJob, expression, at, changed];
}

function retried<Value>(name: string, work: () => Promise<Value>): Promise<Stored<Value>> {
  return currentJob().retrying().step(name, work);
}
function memoized<Value>(sp: Simpul, key: string, load: () => Promise<Value>): Promise<Stored<Value>> {
  return sp.cache.getOrPut(key, {}, load);
}
export async function genericHelpers(sp: Simpul) {
  const both = [await retried("a", async () => new Date()), await memoized(sp, "b", async () => new Date())];
  same<typeof both, string[]>(true);
}
