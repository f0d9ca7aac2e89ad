// Requests to this node with the key of its user.

import { BASE } from "./base-url.js";
import { escapedJson } from "./escapes.js";

const KEY = "simpul-key";
const FORBIDDEN = "simpul-forbidden";
const FORBIDDEN_KEPT = 100;
const REQUEST_TIMEOUT_MS = 60_000;
// A node sends something every 10 s on a stream without events.
const STREAM_SILENCE_MS = 25_000;
const NUMBER_OR_TEXT = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;
// No user value starts with this prefix.
const MARK = `exact-${Math.random().toString(36).slice(2)}:`;

/** The key is stored per tab, so the next person to open the browser does not get it. */
export const key = {
  get: () => sessionStorage.getItem(KEY) ?? "",
  set(value) {
    sessionStorage.removeItem(FORBIDDEN);
    if (value) sessionStorage.setItem(KEY, value);
    else sessionStorage.removeItem(KEY);
  },
};

/** The node's responses to reads that the key's scopes forbid, by request. Scopes never change. */
const forbidden = {
  all: () => JSON.parse(sessionStorage.getItem(FORBIDDEN)) ?? {},
  add(request, text) {
    const latest = Object.entries({ ...this.all(), [request]: text }).slice(-FORBIDDEN_KEPT);
    sessionStorage.setItem(FORBIDDEN, JSON.stringify(Object.fromEntries(latest)));
  },
};

/** A number as it was written, since JavaScript would round it: fencing tokens are such numbers. */
export class Exact {
  constructor(text) {
    this.text = text;
  }
  toString() {
    return this.text;
  }
  valueOf() {
    return Number(this.text);
  }
}

export function parse(text) {
  const marked = text.replace(NUMBER_OR_TEXT, (part) =>
    part[0] === '"' || String(Number(part)) === part ? part : `"${MARK}${part}"`,
  );
  return JSON.parse(marked, (_, value) =>
    typeof value === "string" && value.startsWith(MARK) ? new Exact(value.slice(MARK.length)) : value,
  );
}

export function stringify(value, indent) {
  const marked = JSON.stringify(value, (_, item) => (item instanceof Exact ? MARK + item.text : item), indent);
  return escapedJson(marked.replace(new RegExp(`"${MARK}([^"]*)"`, "g"), "$1"));
}

/** An error response from a node, or the lack of a response. */
export class Refusal extends Error {
  constructor(problem, status) {
    super(problem.detail ?? problem.title);
    Object.assign(this, { status, ...problem });
  }

  /** Whether the cause is not in the request, so that the same request may succeed later. */
  get isOutage() {
    return this.status < 400 || this.status >= 500 || this.status === 429;
  }
}

export const needsKey = (error) => ["key_missing", "key_unknown", "key_expired"].includes(error?.code);
/** A cursor of a scan is valid only for one run of one Redis server. */
export const hasStaleCursor = (error) => error?.code === "field_invalid" && error.field === "cursor";
export const lacksScope = (error) => error?.code === "scope_missing";

const UNREACHABLE = {
  title: "This node does not respond",
  detail: "The request got no response.",
  action: "Open the console of another node, or check the log of this one.",
};
const REMOVED_KEY = {
  code: "key_unknown",
  title: "The API key does not reach this node",
  detail: "A proxy in between removes or replaces the header Authorization.",
  action: "Let the proxy pass that header on, or open the node's own address.",
};
const UNSENDABLE_KEY = {
  code: "key_unknown",
  title: "Invalid API key",
  detail: "It contains a character that no key has, such as a typographic quote or an invisible one.",
  action: "Copy it again from the output of `simpul keys create`.",
};

/** A node takes any other text in the header for the credentials of a proxy, and says that the key is missing. */
const unrecognizedKey = () => (key.get().startsWith("simpul_") ? REMOVED_KEY : { ...UNSENDABLE_KEY, detail: "A key begins with simpul_, and this text does not." });

let abandonment = new AbortController();

/** Makes all requests in flight fail as if they had timed out. */
export function abandonRequests() {
  abandonment.abort(new DOMException("The node does not respond.", "TimeoutError"));
  abandonment = new AbortController();
}

/** Waits for a step of a request. Throws a `Refusal` if the network fails or time runs out, and an AbortError if the caller aborts. */
async function received(step) {
  try {
    return await step;
  } catch (error) {
    if (error.name === "AbortError") throw error;
    throw new Refusal({ ...UNREACHABLE, isTimeout: error.name === "TimeoutError" }, 0);
  }
}

/** Some browsers report an AbortError for a body, whatever the reason of the request's `signal` is. */
const readBody = (step, signal) => received(step.catch((error) => Promise.reject(signal.reason ?? error)));

/** Sends a request that only `signal` limits. */
export async function send(path, options, signal) {
  // The browser would fail such a request as if the network were down.
  if (/[^ -~]/.test(key.get())) throw new Refusal(UNSENDABLE_KEY, 401);
  const authorization = key.get() ? { authorization: `Bearer ${key.get()}` } : {};
  return received(fetch(BASE + path.slice(1), { ...options, signal, cache: "no-store", headers: authorization }));
}

/** The response and its whole text. */
async function exchange(path, options, signal) {
  const limit = AbortSignal.any([abandonment.signal, AbortSignal.timeout(REQUEST_TIMEOUT_MS), signal].filter(Boolean));
  const response = await send(path, options, limit);
  const text = await readBody(response.text(), limit);
  return { response, text };
}

function bodyOf({ response, text }) {
  let body;
  try {
    body = parse(text);
  } catch {
    throw new Refusal({ title: "Not a Simpul response", detail: text.slice(0, 200) }, response.status);
  }
  if (!response.ok) throw new Refusal(body.code === "key_missing" && key.get() ? unrecognizedKey() : body, response.status);
  return body;
}

/** The node's response that refuses the key itself. Entering another key reloads the page. */
let refusalOfKey;

/** Like `exchange`, but a read that the key does not allow is sent only once, because each refusal is audited. */
async function read(path, options, signal) {
  if (refusalOfKey && path !== "/readyz") return refusalOfKey;
  const request = `${path} ${options.body ?? ""}`;
  const known = forbidden.all()[request];
  if (known) return { response: new Response(null, { status: 403 }), text: known };
  const { response, text } = await exchange(path, options, signal);
  if (response.status === 403 && /"code":"scope_missing"/.test(text)) forbidden.add(request, text);
  if (response.status === 401 && /"code":"key_(missing|unknown|expired)"/.test(text)) refusalOfKey = { response, text };
  return { response, text };
}

/** Parameters without a value are left out. */
export async function get(path, parameters = {}, signal) {
  const given = Object.entries(parameters).filter(([, value]) => value !== "" && value != null);
  const query = new URLSearchParams(given).toString();
  return bodyOf(await read(query ? `${path}${path.includes("?") ? "&" : "?"}${query}` : path, {}, signal));
}

/** This node's metrics, by their name with its labels. */
export async function getMetrics() {
  const { response, text } = await read("/metrics", {});
  if (!response.ok) return bodyOf({ response, text });
  const samples = text.matchAll(/^(simpul_.*) (\S+)$/gm);
  return new Map([...samples].map(([, name, value]) => [name, Number(value)]));
}

/** Only an action has a request id. */
export async function post(path, body) {
  return bodyOf(await (body.request_id ? exchange : read)(path, { method: "POST", body: stringify(body) }));
}

/** Awaits `onEvent(name, data)` for each event until the node or `signal` ends the stream. EventSource cannot send a key. */
export async function follow(path, onEvent, signal) {
  const silence = new AbortController();
  const limit = AbortSignal.any([abandonment.signal, silence.signal, signal]);
  const withinLimit = (step) => {
    const timer = setTimeout(() => silence.abort(new DOMException("The stream is silent.", "TimeoutError")), STREAM_SILENCE_MS);
    return step.finally(() => clearTimeout(timer));
  };
  const response = await withinLimit(send(path, {}, limit));
  if (!response.ok) return bodyOf({ response, text: await withinLimit(readBody(response.text(), limit)) });
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  try {
    for (;;) {
      const { value, done } = await withinLimit(readBody(reader.read(), limit));
      if (done) return undefined;
      text += value;
      const blocks = text.split("\n\n");
      text = blocks.pop();
      for (const block of blocks) {
        const fields = Object.fromEntries(block.split("\n").map((line) => line.split(/: ?(.*)/s, 2)));
        if (fields.event) await onEvent(fields.event, parse(fields.data));
      }
    }
  } finally {
    // Closes the connection if `onEvent` has thrown. It rejects if the stream has already failed.
    reader.cancel().catch(() => {});
  }
}

const NAME_FIELDS = { "/lock": "resource", "/queue": "topic" };

/** The address of a lock or a topic. Browsers remove the segments "." and ".." from a path, so those names go into the query. */
export const nameIn = (path, name) => ([".", ".."].includes(name) ? `${path}/?${NAME_FIELDS[path]}=${name}` : `${path}/${encodeURIComponent(name)}`);
