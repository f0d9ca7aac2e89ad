/** A request field that nodes of release 0.4.0 or earlier do not know. */

import { now } from "../common/clock";
import { asSimpulError } from "../common/errors";

/** For how long the field is omitted after a node has refused it. */
const OMIT_MS = 10_000;

export class NewerField {
  private omitUntil = 0;

  constructor(private readonly name: string) {}

  async send<Result>(withField: () => Promise<Result>, withoutField: () => Promise<Result>): Promise<Result> {
    if (now() < this.omitUntil) return withoutField();
    try {
      return await withField();
    } catch (error) {
      const { code, fields } = asSimpulError(error);
      if (code !== "field_unknown" || fields.field !== this.name) throw error;
      this.omitUntil = now() + OMIT_MS;
      return withoutField();
    }
  }
}
