/**
 * Whether this process only checks a deploy. It then starts no workers and declares nothing. Any other value than "0"
 * or "false" counts, because a check that is taken for a worker would run real jobs.
 */
export function isDeployCheck(): boolean {
  return !["", "0", "false"].includes(process.env.SIMPUL_WORKER_CHECK?.toLowerCase() ?? "");
}
