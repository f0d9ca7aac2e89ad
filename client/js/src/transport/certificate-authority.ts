/** The parsed certificate authorities of this process. Parsing a system's bundle blocks the event loop noticeably. */

import { readFileSync } from "node:fs";
import tls from "node:tls";

const CONTEXTS_MAX = 16;
const contexts = new Map<string, tls.SecureContext>();

/** The TLS options for these certificates. Node uses the context, but an interceptor of `node:https` may read `ca`. */
export function trusting(ca: string | undefined): Pick<tls.ConnectionOptions, "ca" | "secureContext"> {
  if (ca === undefined) return {};
  if (!contexts.has(ca)) {
    if (contexts.size >= CONTEXTS_MAX) contexts.clear();
    contexts.set(ca, tls.createSecureContext({ ca }));
  }
  return { ca, secureContext: contexts.get(ca) };
}

/**
 * The TLS options for an agent that replaces ours, as global-agent does. `ca` would turn NODE_EXTRA_CA_CERTS off, which
 * a proxy that inspects TLS depends on, so those certificates are added.
 */
export function trustingThroughProxy(ca: string | undefined): ReturnType<typeof trusting> {
  return trusting(ca && ca + extraCertificates());
}

function extraCertificates(): string {
  const path = process.env.NODE_EXTRA_CA_CERTS;
  try {
    return path ? `\n${readFileSync(path, "utf8")}` : "";
  } catch {
    return ""; // Node has warned of that file at its start, and ignores it too
  }
}
