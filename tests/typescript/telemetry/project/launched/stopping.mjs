// A worker whose job ends only after SIGTERM. A launcher has set up OpenTelemetry.
import { once } from "node:events";
import { setImmediate as nextIteration } from "node:timers/promises";
import { sp } from "../client.js";
import { record } from "../records.mjs";

const { ADVICE, TOPIC } = process.env;
if (ADVICE === "remove listeners") process.removeAllListeners("SIGTERM");
const [sdkListener] = process.listeners("SIGTERM");
let onSdkShutDown;
const sdkShutDown = new Promise((resolve) => (onSdkShutDown = resolve));
if (sdkListener) {
  process.off("SIGTERM", sdkListener);
  process.on("SIGTERM", () => sdkListener().then(onSdkShutDown));
}

sp.tasks(TOPIC).worker({
  async outlasts_sigterm() {
    const terminated = once(process, "SIGTERM");
    record("note", { state: "started" });
    await terminated;
    if (sdkListener) await sdkShutDown; // a real job takes longer than that
    await nextIteration();
    record("note", { state: "finished" });
  },
});
await sp.runWorkers();
if (ADVICE === "shut down last") {
  const { sdk } = await import("./instrumentation.cjs");
  await sdk.shutdown().catch(console.error);
}
