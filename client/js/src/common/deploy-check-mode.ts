/** Whether this process only checks a deploy. It then starts no workers and declares nothing. */
export function isDeployCheck(): boolean {
  return process.env.SIMPUL_WORKER_CHECK === "1";
}
