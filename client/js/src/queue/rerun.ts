/** Runs jobs again, from one of their steps or from the beginning. */

import { types } from "node:util";

import type { Schemas } from "../common/api";
import { newRequestId } from "../common/names";
import { checkOptions, isCollection } from "../common/options";
import type { Transport } from "../transport/transport";
import { logHints } from "./hints";
import type { Source } from "./source";

const IDS_MAX = 100;

/** An array, a Set or another collection of names. */
type Names = Iterable<string> & object;

export interface RerunOptions {
  /** This step and all that were stored after it run again. Without it, done jobs run from their beginning. */
  step?: string;
  /** Signals that the new run gets. Each signal that no kept wait has received must be here or in `dropSignals`. */
  keepSignals?: Names;
  /** Signals that must be sent again. */
  dropSignals?: Names;
  /** Only jobs that stored the step before this time, such as that of the fix. A repeat is then harmless. */
  storedBefore?: Date;
  /** Returns the outcomes without changing anything. */
  dryRun?: boolean;
}

/** What a rerun has done with one job. Its `reason` is null unless it was skipped. */
export type RerunJob = Schemas["RerunJob"];

export async function rerun(
  transport: Transport,
  source: Source,
  ids: Names,
  options: RerunOptions = {},
): Promise<RerunJob[]> {
  if (typeof options !== "object" || ("step" in options && typeof options.step !== "string")) {
    throw new TypeError('rerun needs a step as a string, or no such option: rerun(ids, { step: "price" })');
  }
  checkOptions(options, ["step", "keepSignals", "dropSignals", "storedBefore", "dryRun"]);
  const distinctIds = distinct("ids", ids);
  const request = {
    ...source,
    step: options.step,
    keep_signals: distinct("keepSignals", options.keepSignals ?? []),
    drop_signals: distinct("dropSignals", options.dropSignals ?? []),
    stored_before_ms: storedBeforeMs(options),
    dry_run: options.dryRun,
  };
  const jobs: RerunJob[] = [];
  let dead = 0;
  for (let start = 0; start < distinctIds.length; start += IDS_MAX) {
    const page = { ...request, ids: distinctIds.slice(start, start + IDS_MAX), request_id: newRequestId() };
    const response = await transport.post("/queue/rerun", page);
    jobs.push(...response.jobs);
    dead += response.dead ?? 0;
    logHints(transport.log, "rerun", source, response);
  }
  if (!options.dryRun) warnOfSkipped(transport, source, needingAttention(jobs), dead);
  return jobs;
}

function warnOfSkipped({ log }: Transport, { topic }: Source, skipped: RerunJob[], dead: number): void {
  if (skipped[0]) {
    const { id, detail } = skipped[0];
    const ending = dead ? ` ${dead} job(s) stay dead.` : "";
    log.warn(`Rerun in "${topic}" skipped ${skipped.length} job(s). The first is "${id}": ${detail}${ending}`);
  } else if (dead) {
    log.warn(`Rerun in "${topic}" skipped ${dead} job(s) that stay dead. A redrive continues them.`);
  }
}

/** The skipped jobs that may still have the old result. If no job has the step, its name may be wrong. */
function needingAttention(jobs: RerunJob[]): RerunJob[] {
  if (jobs.every(({ reason }) => reason === "step_missing")) return jobs;
  return jobs.filter(({ reason }) => reason && !["step_missing", "step_newer", "unfinished"].includes(reason));
}

function distinct(argument: string, names: Names): string[] {
  if (!isCollection(names)) throw new TypeError(`${argument}: give a list, as [${JSON.stringify(names)}]`);
  return [...new Set<string>(names)];
}

/** An invalid date would be sent as null, which selects every job. */
function storedBeforeMs({ storedBefore }: RerunOptions): number | undefined {
  if (storedBefore === undefined) return undefined;
  if (types.isDate(storedBefore) && !Number.isNaN(storedBefore.getTime())) return storedBefore.getTime();
  throw new TypeError(`storedBefore: ${String(storedBefore)} is not a valid Date`);
}
