/** The classes of requests. Each has its own limit of requests in flight, so none queues behind another. */

/**
 * * `locks` and `deliveries` keep or end a lease.
 * * `waits` are long polls. Only their start is limited: one that really waits stops counting.
 * * `unlimited` is for callers that limit themselves.
 */
export type Lane = "default" | "locks" | "deliveries" | "waits" | "unlimited";

/** The requests that keep or end a lease, and their lanes. */
export const UPKEEP: Record<string, Lane> = {
  "/lock/downgrade": "locks",
  "/lock/release": "locks",
  "/lock/renew": "locks",
  "/queue/ack": "deliveries",
  "/queue/bury": "deliveries",
  "/queue/extend": "deliveries",
  "/queue/heartbeat": "deliveries",
  "/queue/nack": "deliveries",
  "/queue/step": "deliveries",
  "/queue/steps": "deliveries",
  "/queue/suspend": "deliveries",
  "/queue/undeliver": "deliveries",
};
