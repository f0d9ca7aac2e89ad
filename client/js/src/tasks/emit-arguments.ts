/** Refuses `job.emit("token", text)`, as one writes for an EventEmitter. It would emit the name, and drop the text. */

import { refuseExtraArgument } from "../common/mistaken-arguments";

const ONE_VALUE = 'emit takes one value, and no event name. Write emit({ type: "token", text }).';

/**
 * The method `emit` of a job. Libraries pass further arguments to their callbacks, such as the text so far. So only a
 * call of the method is checked, and not one of `job.emit` or `job.emit.bind(job)` as a callback.
 */
export function emitMethod(emit: (value: unknown) => void): (value: unknown, ...extra: unknown[]) => void {
  function method(this: { emit?: unknown } | undefined, value: unknown, ...extra: unknown[]): void {
    if (this?.emit === method && typeof value === "string") refuseExtraArgument(extra, ONE_VALUE);
    emit(value);
  }
  method.bind = () => emit;
  return method;
}
