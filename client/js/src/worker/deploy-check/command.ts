/**
 * The deploy check of a program that runs with SIMPUL_WORKER_CHECK=1: finds the stored jobs that its tasks do not fit,
 * prints them, and ends the process. It begins at `runWorkers`, or when the program has nothing else to do.
 */

import { asSimpulError } from "../../common/errors";
import { shared } from "../../common/shared";
import { counted } from "./misfit-counts";
import { type CheckedTasks, TopicCheck } from "./topic-check";

const EXIT_CODES = { fits: 0, misfits: 1, incomplete: 2 };
/** A program that does neither, such as a web server, would otherwise keep its deploy waiting forever. */
const START_WITHIN_MS = 60_000;
const LIMITS =
  "The check runs no task's function, so it cannot see renamed steps, or the types of arguments and stored results. " +
  "Workers of plain messages are not checked.";

/** One for all clients of the process. */
export function deployCheck(): DeployCheck {
  return shared("deploy check", () => new DeployCheck());
}

class DeployCheck {
  private readonly clients: (() => CheckedTasks[])[] = [];
  private running: Promise<never> | undefined;
  private isComplete = true;
  private hasVerdict = false;

  constructor() {
    process.once("beforeExit", () => void this.run());
    process.once("exit", () => {
      if (this.hasVerdict) return;
      this.cannotCheck("the program", "It has exited before the check has ended.");
      process.exitCode = EXIT_CODES.incomplete;
    });
    setTimeout(() => this.giveUpUnlessRunning(), START_WITHIN_MS).unref();
  }

  /** `listTasks` is called when the check begins, so that it includes all workers that the client has by then. */
  addClient(listTasks: () => CheckedTasks[]): void {
    this.clients.push(listTasks);
  }

  run(): Promise<never> {
    this.running ??= this.checkTopics().then((checks) => this.exit(this.conclude(checks)));
    return this.running;
  }

  private giveUpUnlessRunning(): void {
    if (this.running) return;
    this.cannotCheck("the program", "It has not called runWorkers(). Call that once all its workers are created.");
    this.running = this.exit(EXIT_CODES.incomplete);
  }

  private async checkTopics(): Promise<TopicCheck[]> {
    const allTasks = this.clients.flatMap((listTasks) => listTasks());
    if (allTasks.length === 0) this.cannotCheck("the program", "It has no worker of tasks.");
    const checks: TopicCheck[] = [];
    for (const tasks of allTasks) {
      const isRepeat = checks.some(
        ({ tasks: { topic, transport } }) => topic === tasks.topic && transport === tasks.transport,
      );
      if (isRepeat) continue; // the workers of one client have the same tasks for a topic
      const check = new TopicCheck(tasks, showError);
      checks.push(check);
      try {
        await check.run();
        check.lines().forEach(show);
      } catch (error) {
        const { code, message } = asSimpulError(error);
        for (const line of check.misfits.lines()) show(`${tasks.topic}: ${line}`);
        this.cannotCheck(tasks.topic, message);
        if (code !== "scope_missing") break; // each further topic would wait for the same error
      }
    }
    return checks;
  }

  private cannotCheck(subject: string, problem: string): void {
    this.isComplete = false;
    showError(`Cannot check ${subject}: ${problem}`);
  }

  /** Returns the exit code. */
  private conclude(checks: TopicCheck[]): number {
    for (const topic of new Set(checks.flatMap((check) => [...check.childTopics]))) {
      if (checks.some((check) => check.tasks.topic === topic)) continue;
      show(`${topic}: not checked, but these jobs wait for children there. Check its program too.`);
    }
    const counts = checks.map((check) => check.misfits.byKind);
    const jobs = counts.reduce((sum, byKind) => sum + byKind.job, 0);
    const cleanups = counts.reduce((sum, byKind) => sum + byKind["held cleanup"], 0);
    const hasMisfits = jobs + cleanups > 0;
    if (counts.some((byKind) => byKind["dead letter"] > 0)) {
      show("Dead letters do not count, because they run only if you redrive them.");
    }
    if (hasMisfits) show(`This code does not fit ${counted(jobs, "job")} and ${counted(cleanups, "held cleanup")}.`);
    else if (this.isComplete) show("This code fits all jobs and held cleanups that were checked.");
    if (this.isComplete) show(LIMITS);
    else showError("The check is incomplete.");
    if (hasMisfits) return EXIT_CODES.misfits;
    return this.isComplete ? EXIT_CODES.fits : EXIT_CODES.incomplete;
  }

  /** The program may have connections that keep it alive, and its code after `runWorkers` must not run. */
  private async exit(code: number): Promise<never> {
    for (const stream of [process.stdout, process.stderr]) {
      await new Promise((resolve) => stream.write("", resolve));
    }
    this.hasVerdict = true;
    return process.exit(code);
  }
}

function show(line: string): void {
  process.stdout.write(`${printable(line)}\n`);
}

function showError(line: string): void {
  process.stderr.write(`${printable(line)}\n`);
}

/** The names in a job come from its publisher, and must not reach a terminal as control characters. */
function printable(line: string): string {
  return line.replace(/\p{Cc}/gu, (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, "0")}`);
}
