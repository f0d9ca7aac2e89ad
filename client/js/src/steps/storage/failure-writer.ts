/**
 * Sends the requests that may store a step's failure.
 *
 * A redrive needs the names of the steps that ran beside the first failure of a journal. If every request had them, the
 * bytes of concurrent steps would grow with the square of their number.
 */

import type { Schemas } from "../../common/api";
import { toJson } from "../../common/json";
import type { WorkerRequests } from "../../queue/worker-requests";

type Progress = Schemas["ChildrenProgress"];

export class FailureWriter {
  private hasStoredFailure = false;

  constructor(private readonly requests: WorkerRequests) {}

  async writeAttempt(request: Schemas["FailStepRequest"]): Promise<Schemas["Step"]> {
    const beside = this.hasStoredFailure || typeof request.retry_in_ms === "number" ? undefined : request.beside;
    const step = await this.requests.post("/queue/fail-step", { ...request, beside });
    if (step.failure?.final) this.hasStoredFailure = true;
    return step;
  }

  /** `members` are the other fields of the request, encoded. */
  async writeChildren(members: string, beside: () => string[]): Promise<Progress> {
    const names = this.hasStoredFailure ? [] : beside();
    let progress = names.length > 0 ? await this.writeWithoutNames(members) : undefined;
    if (!progress) {
      const json = toJson(names.length > 0 ? beside() : [], this.requests.log, "A call of children");
      progress = await this.requests.postMembers("/queue/children", `"beside":${json},${members}`);
    }
    const { state, children } = progress.step;
    if (state === "done" && children?.failures && !children.return_failures) this.hasStoredFailure = true;
    return progress;
  }

  /** Returns nothing if the request must be repeated with the names. */
  private async writeWithoutNames(members: string): Promise<Progress | undefined> {
    const progress = await this.requests.postMembers("/queue/children", `"beside_on_demand":true,${members}`);
    return progress.needs_beside ? undefined : progress;
  }
}
