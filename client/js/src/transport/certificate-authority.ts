/** The parsed certificate authorities of this process. Parsing a system's bundle blocks the event loop noticeably. */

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

/** Whether a TLS handshake has failed because no trusted authority has signed the certificate. */
export function isUntrusted(code = ""): boolean {
  return /^UNABLE_TO_|SELF_SIGNED|^CERT_SIGNATURE_FAILURE/.test(code);
}
