// Appends to the file that the test reads.
import { appendFileSync } from "node:fs";

export function record(event, fields) {
  appendFileSync(process.env.RECORDS, `${JSON.stringify({ event, ...fields })}\n`);
}
