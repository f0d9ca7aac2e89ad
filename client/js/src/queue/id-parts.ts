/** Splits the ids of a purge, a redrive or a kick into requests. */

import { SimpulError } from "../common/errors";
import { withoutNoEffectClaim } from "../transport/earlier-attempts";

export const IDS_MAX = 1000;

/** At least one request. No id is in two of them, or a message that dies again could be redriven twice. */
export function partsOf<Request extends { ids?: string[] | null }>(request: Request): Request[] {
  if (!Array.isArray(request.ids) || request.ids.length <= IDS_MAX) return [request];
  const distinct = [...new Set(request.ids)];
  const parts: Request[] = [];
  for (let start = 0; start < distinct.length; start += IDS_MAX) {
    parts.push({ ...request, ids: distinct.slice(start, start + IDS_MAX) });
  }
  return parts;
}

/** The error with what the earlier requests of its call have done. */
export function withProgress(error: unknown, field: "purged" | "redriven" | "kicked", done: number): unknown {
  if (!done || !(error instanceof SimpulError)) return error;
  const detail = `${done} message(s) were ${field}, and then a request failed: ${withoutNoEffectClaim(error.detail)}`;
  const action = withoutNoEffectClaim(error.action);
  const extended = new SimpulError(error.code, detail, action, { ...error.fields, detail, action, [field]: done });
  extended.isRepeat = error.isRepeat;
  return extended;
}
