/** The order in which one client prefers the nodes. Each client has another, so the nodes share the clients. */

import { now } from "../common/clock";

/** For how long a node that timed out goes last. One that has hung may hang again, which costs a call seconds. */
const DEMOTED_MS = 600_000;

/** Gives each node a random place, which it keeps while it is a member, also through a restart. */
export class NodeOrder {
  /** A random number for each node. If a program mocks `Math.random`, the node that was known first wins the tie. */
  private readonly ranks = new Map<string, number>();
  private readonly demotedUntil = new Map<string, number>();

  /** The nodes, beginning with the preferred one or with `start`. Those that timed out recently come last. */
  sort(urls: readonly string[], start?: string): string[] {
    for (const url of urls) if (!this.ranks.has(url)) this.ranks.set(url, Math.random());
    const ranked = [...this.ranks.keys()].filter((url) => urls.includes(url));
    ranked.sort((one, other) => this.ranks.get(one)! - this.ranks.get(other)!);
    const at = start === undefined ? 0 : Math.max(ranked.indexOf(start), 0);
    const time = now();
    const restoredAt = (url: string) => Math.max(this.demotedUntil.get(url) ?? time, time);
    return [...ranked.slice(at), ...ranked.slice(0, at)].sort((one, other) => restoredAt(one) - restoredAt(other));
  }

  demote(url: string): void {
    this.demotedUntil.set(url, now() + DEMOTED_MS);
  }

  /** Forgets the nodes that have left the cluster. */
  retain(members: readonly string[]): void {
    for (const byUrl of [this.ranks, this.demotedUntil]) {
      for (const url of byUrl.keys()) if (!members.includes(url)) byUrl.delete(url);
    }
  }
}
