/** Warns of rows that are written to another table than the one which the relay reads. */

import type { Logger } from "../common/log";
import type { Location } from "./store";

export class LocationCheck {
  private relayLocation: Promise<Location | undefined> | undefined;
  private hasWarned = false;

  constructor(
    private readonly locateRelay: () => Promise<Location | undefined>,
    private readonly log: Logger,
  ) {}

  /**
   * Do not await this in a transaction, which may hold the pool's only connection. It never rejects.
   * A difference is no error, because a test may have a database of its own.
   */
  async compare(written: Location | undefined): Promise<void> {
    if (this.hasWarned) return;
    const read = await (this.relayLocation ??= this.locateRelay()).catch(() => undefined);
    if (!read) return (this.relayLocation = undefined); // the next job retries, and relays report the database's error
    if (!read.database || !written?.database) return; // a query function returns rows of an unknown shape
    if (this.hasWarned || (read.database === written.database && read.schema === written.schema)) return;
    this.hasWarned = true;
    this.log.warn(
      `A transaction has added jobs to the outbox in ${described(written)}, but its relay reads ${described(read)}. ` +
        "These jobs may never run, and their rows stay. Create an outbox for each database, and pin its table to one " +
        "schema with sp.outbox(pool, { schema }). This is logged once.",
    );
  }
}

function described({ database, schema }: Location): string {
  return `${schema === null ? "the default schema" : `the schema ${schema}`} of the database ${database}`;
}
