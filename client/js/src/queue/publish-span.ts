/** The span of a publish, and the headers that link the message to it, even days later and in another program. */

import { messagingAttributes, SPAN_KINDS, taskAttribute, traceparentOf, type Tracing } from "../common/tracing";

type Headers = Record<string, string>;

export const HEADERS_MAX = 32;
export const HEADERS_BYTES_MAX = 4 * 1024;
/** The callers of a web service choose its baggage, and Redis stores it with each message. */
const BAGGAGE_BYTES_MAX = 1024;
const LIKE_GENERATED_BATCH_ID = `b-${"0".repeat(20)}`;

/** What a message is published as, as far as that limits the headers of tracing. */
export interface Role {
  /** The headers that a node adds before it checks their size. */
  nodeHeaders: Record<string, string | undefined>;
  takesBaggage: boolean;
}

export const PLAIN: Role = { nodeHeaders: {}, takesBaggage: true };

export function childOf(topic: string, subscription: string | undefined, id: string): Role {
  const nodeHeaders = { "parent-topic": topic, "parent-id": id, "parent-subscription": subscription };
  return { nodeHeaders, takesBaggage: true };
}

/** A cleanup gets no baggage, because its headers count towards the size limit of its job's journal. */
export function cleanupNamed(name: string): Role {
  return { nodeHeaders: { "cleanup-name": name }, takesBaggage: false };
}

/** The `then` of a batch. */
export function endOfBatch(batchId: string | undefined): Role {
  return { nodeHeaders: { batch: batchId ?? LIKE_GENERATED_BATCH_ID }, takesBaggage: true };
}

/**
 * The headers for a message that is about to be published, with the context of its span and the baggage. A header is
 * left out if the message would be refused with it. A program that sets `traceparent` traces by itself.
 */
export function tracedHeaders(
  tracing: Tracing,
  topic: string,
  { data, headers: given }: { data?: unknown; headers?: Headers },
  role = PLAIN,
  context = tracing.activeContext,
): Headers | undefined {
  const isInvalid = given != null && (typeof given !== "object" || Array.isArray(given)); // a node reports that
  if (isInvalid || given?.traceparent !== undefined) return given;
  const traced = tracing.guarded(() => {
    const attributes = { ...messagingAttributes(topic, "publish", "send"), ...taskAttribute(data) };
    const span = tracing.start(`publish ${topic}`, { kind: SPAN_KINDS.producer, attributes }, context);
    if (!span) return undefined;
    const headers = { ...given };
    const traceparent = traceparentOf(span);
    if (traceparent) addIfItFits(headers, "traceparent", traceparent, role);
    const baggage = role.takesBaggage && given?.baggage === undefined && tracing.baggageHeader(context);
    if (baggage) {
      const isAdded = baggage.length <= BAGGAGE_BYTES_MAX && addIfItFits(headers, "baggage", baggage, role);
      if (!isAdded) span.setAttribute("messaging.simpul.baggage_dropped", true);
    }
    span.end();
    return headers;
  });
  return traced && Object.keys(traced).length > 0 ? traced : given;
}

export function addIfItFits(headers: Headers, name: string, value: string, role: Role): boolean {
  const bytes = Buffer.byteLength(JSON.stringify({ ...headers, [name]: value, ...role.nodeHeaders }));
  if (Object.keys(headers).length >= HEADERS_MAX || bytes > HEADERS_BYTES_MAX) return false;
  headers[name] = value;
  return true;
}
