/** Warnings at the start of a worker. They run beside it, so their requests and failures never affect it. */

import { DEFAULTS, readTopic } from "../queue/settings";
import type { Source } from "../queue/source";
import type { Transport } from "../transport/transport";

export class StartChecks {
  private readonly warnedQueues = new Set<string>();

  constructor(private readonly transport: Transport) {}

  /** Warns if the default of a worker overrides a value that is stored for the topic. */
  async compareVisibility(source: Source, signal: AbortSignal): Promise<void> {
    const storedMs = (await this.storedSettings(source, signal))?.visibility_ms;
    const queue = JSON.stringify([source.topic, source.subscription]);
    if (!storedMs || storedMs === DEFAULTS.visibility_ms || this.warnedQueues.has(queue)) return;
    this.warnedQueues.add(queue);
    this.transport.log.warn(
      `${source.topic} has a stored visibility_ms of ${storedMs}, but this worker uses its default of 60 s. ` +
        `Give it the option { visibilityMs: ${storedMs} }, or { visibilityMs: 60000 } to keep the default. ` +
        "This is logged once.",
    );
  }

  /** Undefined if they cannot be read: the key may lack the scope, and the worker itself reports an outage. */
  private async storedSettings(source: Source, signal: AbortSignal) {
    const state = await readTopic(this.transport, source, signal).catch(() => undefined);
    return state?.settings;
  }
}
