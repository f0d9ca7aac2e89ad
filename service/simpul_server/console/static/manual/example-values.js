// Carries values that a node chooses, such as tokens and receipts, from a response to the examples that need them.

import { parse } from "../api.js";

/** After a response from `source`, the examples that `needs` selects get the fields that `values` returns. */
const LINKS = [
  {
    source: /^\/lock\/(acquire|upgrade|downgrade)$/,
    needs: (path) => /^\/lock\/(renew|release|upgrade|downgrade)$/.test(path),
    values: ({ resource, owner, token }) => token && { resource, owner, token },
  },
  {
    source: /^\/queue\/publish$/,
    needs: (path) => /^\/queue\/(find|cancel|signal)$/.test(path),
    values: ({ topic, id }) => id && { topic, id },
  },
  {
    source: /^\/queue\/consume$/,
    needs: (path, example) => path === "/queue/ack" || "receipt" in example || "receipts" in example,
    values: (fields) => {
      const { id, receipt } = fields.messages?.[0] ?? fields;
      return receipt && { topic: fields.topic, subscription: fields.subscription, id, receipt, receipts: [receipt] };
    },
  },
  {
    source: /^\/queue\/batch$/,
    needs: (path) => path === "/queue/find-batch",
    values: ({ topic, batch }) => batch && { topic, batch },
  },
];
const latestValues = new Map();

/** Remembers the values of a successful request. */
export function rememberValues({ path, body }, responseText) {
  const link = LINKS.find(({ source }) => source.test(path));
  if (!link) return;
  let fields;
  try {
    fields = { ...parse(body), ...parse(responseText) };
  } catch {
    return; // a node accepts some bodies that the browser cannot parse
  }
  const values = link.values(fields);
  if (values) latestValues.set(link, values);
}

export function withLatestValues(path, example) {
  const values = latestValues.get(LINKS.find(({ needs }) => needs(path, example))) ?? {};
  const fitting = Object.entries(values).filter(([name]) => name in example || name === "subscription");
  return { ...example, ...Object.fromEntries(fitting) };
}
