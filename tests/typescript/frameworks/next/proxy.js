// Next.js runs this file on Node, unlike Edge middleware.
import { Simpul } from "simpul";

const sp = new Simpul({ timeoutMs: 60_000 });

export async function proxy() {
  const { allowed } = await sp.rateLimit("proxy", { limit: 2, perMs: 3_600_000 });
  return new Response(null, { status: allowed ? 200 : 429 });
}

export const config = { matcher: "/limited" };
