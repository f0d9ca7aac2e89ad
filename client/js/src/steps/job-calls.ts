/**
 * The calls that one run of a durable job can make. The folders here are those of the Python client:
 *
 * - `calls/`: what each kind of call does
 * - `steps.ts`: takes a call from its name to its outcome
 * - `failures/`, `signals/`: caught failures and lost races; numbered signals
 * - `waiting/`: the order of outcomes, and when a run is suspended
 * - `replay/`: matches calls to the journal, and stops a job that does not fit
 * - `storage/`: the journal and its entries
 * - `lifecycle/`: the run, from its start to its end
 * - `streams/`: what the job emits
 */

import type { WorkerRequests } from "../queue/worker-requests";
import type { TaskCall } from "../tasks/task-call";
import { ChildCalls } from "./calls/child-calls";
import { onFailure } from "./calls/cleanup";
import { StepRunner } from "./calls/step-runner";
import { Waits } from "./calls/waits";
import type { Run } from "./lifecycle/run";
import { SentMessages } from "./replay/sent-messages";
import { Steps } from "./steps";

export class JobCalls {
  readonly steps: Steps;
  readonly runner: StepRunner;
  readonly waits: Waits;
  readonly children: ChildCalls;

  constructor(requests: WorkerRequests, run: Run) {
    this.steps = new Steps(requests, run);
    this.runner = new StepRunner(this.steps);
    this.waits = new Waits(this.steps);
    this.children = new ChildCalls(this.steps);
  }

  onFailure(name: string, cleanup: TaskCall): Promise<unknown> {
    return onFailure(this.steps, name, cleanup);
  }

  rememberSends(): SentMessages {
    return new SentMessages(this.steps);
  }

  onJobReturned(): Promise<void> {
    const { replayCheck, log, run, journal, movedCalls } = this.steps;
    const expected = [...journal.earlierSteps].filter(({ name }) => !movedCalls.isTakenOver(name));
    replayCheck.warnOfUnasked(log, run.owner.label, expected);
    return this.waits.warnOfUnreadSignals();
  }
}
