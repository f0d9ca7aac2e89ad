/** The combined form of increments. The result of an increment is its sum. */

import type { CombinedForm } from "./combined-calls";
import { hasValidKeyAndTtl, type PutFields } from "./combined-puts";

export interface IncrementFields extends PutFields {
  by: number | undefined;
}

export const INCREMENTS: CombinedForm<IncrementFields, number> = {
  path: "/cache/increment",
  field: "increments",
  options: {},
  precedes: () => true,
  looksValid: (fields) => hasValidKeyAndTtl(fields) && (fields.by === undefined || Number.isSafeInteger(fields.by)),
  resultOf: (response) => (response as { value: number }).value,
  resultsOf: (response) => (response as { values?: (number | null)[] }).values?.map((sum) => sum ?? undefined) ?? [],
};
