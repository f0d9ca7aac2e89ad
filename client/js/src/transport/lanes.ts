/** The classes of requests. Each has its own limit of requests in flight, so none queues behind another. */

/**
 * * `renewals` keep a lease. `locks` and `deliveries` use or end one.
 * * `waits` are long polls. Only their start is limited: one that really waits stops counting.
 * * `unlimited` is for callers that limit themselves.
 */
export type Lane = "default" | "renewals" | "locks" | "deliveries" | "waits" | "unlimited";

/** The requests that keep or end a lease, and their lanes. */
export const UPKEEP: Record<string, Lane> = {
  "/lock/downgrade": "locks",
  "/lock/release": "locks",
  "/lock/renew": "renewals",
  "/queue/ack": "deliveries",
  "/queue/bury": "deliveries",
  "/queue/children": "deliveries",
  "/queue/extend": "renewals",
  "/queue/fail-step": "deliveries",
  "/queue/heartbeat": "deliveries",
  "/queue/nack": "deliveries",
  "/queue/on-failure": "deliveries",
  "/queue/step": "deliveries",
  "/queue/steps": "deliveries",
  "/queue/suspend": "deliveries",
  "/queue/undeliver": "deliveries",
};
