/** The call that `onFailure` stores. */

import { type EncodingContext, prepareCall } from "../../queue/outgoing";
import { cleanupNamed } from "../../queue/publish-span";
import { checkCall, type TaskCall } from "../../tasks/task-call";
import { checkName } from "../storage/names";
import type { Steps } from "../steps";

/** A cancelled job still stores it, because the work that it undoes may be done. */
export function onFailure(steps: Steps, name: string, cleanup: TaskCall): Promise<unknown> {
  const { run, journal, openCalls } = steps;
  return run.startStepCall(async (call) => {
    checkName(name, "cleanup");
    const message = encodeCleanup(steps.context, run.owner.message.topic, name, cleanup);
    steps.pitfalls.hasCleanup = true;
    await steps.open("cleanup", name, { call }, async (scope) => {
      while (openCalls.suspending) await openCalls.suspending;
      await steps.stored(scope, async () => {
        const newName = steps.cleanupNames.reserve(scope, cleanup);
        if (newName !== undefined) await journal.storeCleanup(newName, message);
      });
    });
  });
}

/** Returns a function for the JSON of an `OutgoingMessage` of the API, for a job of `topic`. */
function encodeCleanup(context: EncodingContext, topic: string, name: string, call: TaskCall): () => string {
  checkCall(call, "cleanup");
  if (call.topic !== topic) {
    throw new TypeError(`A cleanup needs a task of its job's topic ${topic}, but this one is of ${call.topic}.`);
  }
  const timing = (["delayMs", "at", "ttlMs"] as const).find((option) => call.options[option] !== undefined);
  if (timing) throw new TypeError(`A cleanup runs as soon as its job has failed, and never expires. Remove ${timing}.`);
  return prepareCall(context, call, cleanupNamed(name));
}
