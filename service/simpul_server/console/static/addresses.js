// The page and the names that an address means.
//
// Links escape each "/" in a name. In an address that somebody has typed, the segments of such a name are joined again.

import { STATE_TITLES } from "./messages.js";

const VIEWS_OF_TOPIC = [...Object.keys(STATE_TITLES), "tasks", "job", "search", "key"];

/** An address that was typed or cut may have a % that begins no valid escape. It then stands for itself. */
function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The name of a topic ends before its subscription or its view. A job's id takes the rest of the address. */
function namesOfTopic(segments) {
  const end = segments.findIndex((segment, at) => at > 0 && (segment.startsWith("@") || VIEWS_OF_TOPIC.includes(segment)));
  if (end < 0) return [segments.join("/")];
  const rest = segments.slice(end);
  const view = rest[0].startsWith("@") ? 1 : 0;
  if (rest[view] === "job") rest.push(rest.splice(view + 1).join("/"));
  return [segments.slice(0, end).join("/"), ...rest];
}

/** `#/topics/orders/dead` shows the page Topics of "orders" and "dead". */
export function place() {
  const [page, ...segments] = location.hash.replace(/^#\/?|\/$/g, "").split("/").map(decoded);
  const names = page === "topics" ? namesOfTopic(segments) : [segments.join("/")];
  return { page: page || "now", names: names.filter(Boolean) };
}
