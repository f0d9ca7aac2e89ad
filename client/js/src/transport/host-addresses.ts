/** The order in which the addresses of a host name are tried. `host_addresses.py` has the same rule. */

import dns from "node:dns";
import type { LookupFunction } from "node:net";

import { now } from "../common/clock";

/** The responses of a node or a proxy after which another address may do better. */
export const FAILED_STATUSES = [502, 503, 504];
/** For how long an address comes last after it has failed. */
const AVOIDED_MS = 60_000;

/** A node that hangs or cannot serve still accepts connections, so connecting alone would not skip it. */
export class HostAddresses {
  private readonly avoidedUntil = new Map<string, number>();

  failed(address: string): void {
    this.avoidedUntil.set(address, now() + AVOIDED_MS);
  }

  /** A `lookup` for a new socket, in which the address that has failed last comes last. None if none is avoided. */
  lookup(): LookupFunction | undefined {
    for (const [address, until] of this.avoidedUntil) {
      if (until <= now()) this.avoidedUntil.delete(address);
    }
    if (this.avoidedUntil.size === 0) return undefined;
    const rank = ({ address }: dns.LookupAddress) => this.avoidedUntil.get(address) ?? 0;
    return (host, options, callback) =>
      dns.lookup(host, { ...options, all: true }, (error, resolved) => {
        if (error) return callback(error, []);
        const ordered = [...resolved].sort((a, b) => rank(a) - rank(b));
        if (options.all) callback(null, ordered);
        else callback(null, ordered[0]!.address, ordered[0]!.family);
      });
  }
}
