// Requests to this node with the key of its user.

import { BASE } from "./base-url.js";
import { escapedJson } from "./escapes.js";

const KEY = "simpul-key";
const NUMBER_OR_TEXT = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;
// No user value starts with this prefix.
const MARK = `exact-${Math.random().toString(36).slice(2)}:`;

/** The key is stored per tab, so the next person to open the browser does not get it. */
export const key = {
  get: () => sessionStorage.getItem(KEY) ?? "",
  set: (value) => (value ? sessionStorage.setItem(KEY, value) : sessionStorage.removeItem(KEY)),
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

/** An error response from a node. */
export class Refusal extends Error {
  constructor(problem, status) {
    super(problem.detail ?? problem.title);
    Object.assign(this, { status, ...problem });
  }
}

const UNREACHABLE = {
  title: "This node does not respond",
  detail: "The request got no response.",
  action: "Open the console of another node, or check the log of this one.",
};

export async function send(path, options, signal) {
  const authorization = key.get() ? { authorization: `Bearer ${key.get()}` } : {};
  try {
    return await fetch(BASE + path.slice(1), { ...options, signal, cache: "no-store", headers: authorization });
  } catch (error) {
    if (error.name === "AbortError") throw error;
    throw new Refusal(UNREACHABLE, 0);
  }
}

async function bodyOf(response) {
  const text = await response.text();
  let body;
  try {
    body = parse(text);
  } catch {
    throw new Refusal({ title: "Not a Simpul response", detail: text.slice(0, 200) }, response.status);
  }
  if (!response.ok) throw new Refusal(body, response.status);
  return body;
}

/** Parameters without a value are left out. */
export async function get(path, parameters = {}, signal) {
  const given = Object.entries(parameters).filter(([, value]) => value !== "" && value != null);
  const query = new URLSearchParams(given).toString();
  return bodyOf(await send(query ? `${path}?${query}` : path, {}, signal));
}

/** This node's metrics, by their name with its labels. */
export async function getMetrics() {
  const response = await send("/metrics", {});
  if (!response.ok) return bodyOf(response);
  const samples = (await response.text()).matchAll(/^(simpul_.*) (\S+)$/gm);
  return new Map([...samples].map(([, name, value]) => [name, Number(value)]));
}

export async function post(path, body) {
  return bodyOf(await send(path, { method: "POST", body: stringify(body) }));
}

/** Calls `onEvent(name, data)` for each event until `signal` ends it. EventSource cannot send a key. */
export async function follow(path, onEvent, signal) {
  const response = await send(path, {}, signal);
  if (!response.ok) return bodyOf(response);
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (;;) {
    const { value, done } = await reader.read();
    if (done) return undefined;
    text += value;
    const blocks = text.split("\n\n");
    text = blocks.pop();
    for (const block of blocks) {
      const fields = Object.fromEntries(block.split("\n").map((line) => line.split(/: ?(.*)/s, 2)));
      if (fields.event) onEvent(fields.event, parse(fields.data));
    }
  }
}

export const nameIn = (path, name) => `${path}/${encodeURIComponent(name)}`;
