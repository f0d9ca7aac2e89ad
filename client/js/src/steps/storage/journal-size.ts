/** Warns of a journal that grows towards its limit, because the step that exceeds it fails after its work is done. */

import type { Schemas } from "../../common/api";
import { stringifyJson } from "../../common/large-integers";
import type { Logger } from "../../common/log";
import type { RunOwner } from "../lifecycle/run-owner";

const JOURNAL_BYTES_MAX = 1024 * 1024;
/** What an entry takes besides its name and value, roughly. */
const ENTRY_BYTES = 24;

/** An estimate from the steps and signals that one run sees. */
export class JournalSize {
  private bytes = 0;

  constructor(
    private readonly owner: Pick<RunOwner, "label" | "message">,
    private readonly log: Logger,
  ) {}

  onLoaded({ steps, signals }: Pick<Schemas["Journal"], "steps" | "signals">): void {
    for (const { name, result } of steps) this.addStored(name, result);
    for (const { name, data } of signals) this.addStored(name, data);
  }

  addStored(name: string, value: unknown): void {
    this.add(name, value === undefined ? 0 : Buffer.byteLength(stringifyJson(value)));
  }

  add(name: string, valueBytes: number): void {
    this.bytes += ENTRY_BYTES + name.length + valueBytes;
    if (this.bytes < JOURNAL_BYTES_MAX / 2) return;
    const { label, message } = this.owner;
    this.log.warnOnce(
      `${label} has filled half of its journal, and fails if that exceeds ${JOURNAL_BYTES_MAX} bytes. Store large ` +
        "results elsewhere and return a reference, or continue the work in a new job.",
      `journal size of ${message.task} in ${message.topic}`,
    );
  }
}
