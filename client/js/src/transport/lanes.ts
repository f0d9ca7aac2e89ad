/** The classes of requests. Each has its own limit of requests in flight, so none queues behind another. */

/**
 * * `renewals` keep a lease. `locks`, `deliveries` and `fills` use or end one.
 * * `attempts` ask for a lock without waiting.
 * * `waits` are long polls. Only their start is limited: one that really waits stops counting.
 * * `unlimited` is for callers that limit themselves.
 */
export type Lane = "default" | "renewals" | "locks" | "deliveries" | "fills" | "attempts" | "waits" | "unlimited";

/** The lane of a request that does not wait, if its fields decide that. */
export function laneByFields(path: string, request: unknown): Lane | undefined {
  const { fill_token, timeout, operations } = request as {
    fill_token?: string;
    timeout?: number;
    operations?: unknown;
  };
  if (fill_token) return "fills";
  if (path === "/lock/acquire" && timeout === 0) return "attempts";
  const hasAck = Array.isArray(operations) && operations.some((item?: { op?: string }) => item?.op === "queue.ack");
  return hasAck ? "deliveries" : undefined;
}
