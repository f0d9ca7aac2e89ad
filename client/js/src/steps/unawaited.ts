/** Keeps certain errors from ending the process if they reject a promise that the job does not await. */

import { setImmediate } from "../common/clock";
import { shared } from "../common/shared";

/** Calls `report` if `error` becomes an unhandled rejection. The process gets a listener only at the first call. */
export function reportIfUnawaited(error: Error, report: () => void): void {
  shared("unawaitedErrors", listen).set(error, report);
}

function listen(): WeakMap<object, () => void> {
  const reports = new WeakMap<object, () => void>();
  const listener = (reason: Error) => {
    const report = reports.get(reason);
    if (report) return report();
    if (process.listenerCount("unhandledRejection") > 1) return;
    // Node must treat any other rejection as it would without a listener.
    process.off("unhandledRejection", listener);
    void Promise.reject(reason);
    setImmediate(() => process.on("unhandledRejection", listener));
  };
  process.on("unhandledRejection", listener);
  return reports;
}
