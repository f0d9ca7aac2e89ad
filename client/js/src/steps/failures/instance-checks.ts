/** Finds out, while the real error is at hand, whether a class with its own `Symbol.hasInstance` accepts the copy. */

import { causesOf } from "../../common/error-text";
import { type ErrorCopy, isKnownClass, prototypesOf } from "./error-copies";
import { rebuiltError, type Observer } from "./rebuilt-errors";

const TRIAL: Observer = {
  onLostProperty: (path) => {
    throw new Error(`${path} is not stored`);
  },
  onClassInDoubt: () => {},
  onStandIn: () => {},
};

/** Whether a replay of the error, or of one of its causes, is known to fail `instanceof` with one of its classes. */
export function failsOwnInstanceCheck(thrown: unknown, copy: ErrorCopy): boolean {
  const classesByCause = causesOf(thrown).map(classesWithOwnCheck);
  if (classesByCause.flat().length === 0) return false;
  try {
    const causes = causesOf(rebuiltError(copy, TRIAL));
    return classesByCause.some((classes, index) => classes.some((type) => !(causes[index] instanceof type)));
  } catch {
    return true; // the check needs a field that is not stored
  }
}

function classesWithOwnCheck(error: unknown): ErrorConstructor[] {
  if (typeof error !== "object" || error === null) return [];
  const classes = prototypesOf(error).map(({ constructor }) => constructor as ErrorConstructor);
  return classes.filter((type) => type && !isKnownClass(type) && Object.hasOwn(type, Symbol.hasInstance));
}
