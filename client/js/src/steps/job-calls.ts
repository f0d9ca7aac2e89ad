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

/** Its parts are created on demand, because a job that only publishes needs none of them. */
export class JobCalls {
  private startedSteps: Steps | undefined;
  private startedRunner: StepRunner | undefined;
  private startedWaits: Waits | undefined;
  private startedChildren: ChildCalls | undefined;

  constructor(
    private readonly requests: WorkerRequests,
    private readonly run: Run,
  ) {}

  get steps(): Steps {
    return (this.startedSteps ??= new Steps(this.requests, this.run));
  }

  get runner(): StepRunner {
    return (this.startedRunner ??= new StepRunner(this.steps));
  }

  get waits(): Waits {
    return (this.startedWaits ??= new Waits(this.steps));
  }

  get children(): ChildCalls {
    return (this.startedChildren ??= new ChildCalls(this.steps));
  }

  onFailure(name: string, cleanup: TaskCall): Promise<unknown> {
    return onFailure(this.steps, name, cleanup);
  }

  rememberSends(): SentMessages {
    return new SentMessages(this.run, () => this.steps);
  }

  onJobReturned(): undefined {
    if (!this.startedSteps) return;
    const { replayCheck, log, run, journal, movedCalls } = this.steps;
    const expected = [...journal.earlierSteps].filter(({ name }) => !movedCalls.isTakenOver(name));
    replayCheck.warnOfUnasked(log, run.owner.label, expected);
  }
}
