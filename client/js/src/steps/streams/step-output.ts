/** Which call of a step's function an emitted value belongs to. */

import type { Scope } from "../../common/scope";

const outputs = new WeakMap<Scope, StepOutput>();

/**
 * One call of a step's function. Timers and promises that the call leaves behind keep its scope in their async context,
 * so their values never count for the step's next attempt.
 */
export class StepOutput {
  readonly step: string;
  isOpen = true;
  /** Whether its `begin` was emitted. */
  hasBegun = false;

  constructor(call: Scope) {
    this.step = call.name.toWellFormed(); // as a node stores it
    outputs.set(call, this);
  }
}

/** The output of the innermost step around the scope. Undefined outside of steps. */
export function outputOf(scope: Scope | undefined): StepOutput | undefined {
  return scope && (outputs.get(scope) ?? outputOf(scope.parent));
}
