/** Tasks: functions that workers run by name. A job is `{task, args, kwargs}` here and in Python. */

import type { Context } from "../context";
import { Reject } from "../errors";
import { hide } from "../hide";
import { warnOfChangedFields } from "../jsonified";
import type { Logger } from "../log";
import { checkOptions } from "../options";
import { UnknownTask } from "./failure";
import { Job } from "./job";
import type { Message } from "./message";
import type { PublishOptions } from "./outgoing";
import type { ScheduleOptions } from "./schedules";
import type { TaskCall } from "./task-call";
import { Topic } from "./topic";
import { Worker, type WorkerOptions } from "./worker";

type Task = (...args: never[]) => unknown;
/** An object with a function for each task. */
export type Functions<All> = Record<keyof All, Task>;
/** The functions of an object, without its other fields. */
export type MethodsOf<All> = { [Name in MethodName<All>]: Extract<All[Name], Task> };
type MethodName<All> = { [Name in keyof All]-?: All[Name] extends Task ? Name : never }[keyof All];
export type AnyFunctions = Record<string, (...args: unknown[]) => unknown>;

export interface EnqueueOptions extends PublishOptions {
  /** Keyword arguments of a Python task. A task in Node receives them as one more argument. */
  kwargs?: Record<string, unknown>;
}

export type CallOptions = TaskCall["options"] & Pick<EnqueueOptions, "kwargs">;

/** The tasks of one topic. */
export class Tasks<All extends Functions<All> = AnyFunctions> {
  /** The topic of the jobs, for its settings and counts. */
  readonly topic: Topic;

  /** @internal */
  constructor(
    private readonly context: Context,
    topic: string,
    private readonly keepMs: number | undefined,
  ) {
    this.topic = new Topic(context, { topic });
    hide(this, "context");
  }

  async enqueue<Name extends keyof All & string>(
    task: Name,
    args: Parameters<All[Name]>,
    { kwargs, ...options }: EnqueueOptions = {},
  ): Promise<Job<Awaited<ReturnType<All[Name]>>>> {
    const { id } = await this.topic.publish(jobData(this.context.log, task, args, kwargs), {
      keepMs: this.keepMs,
      ...options,
    });
    return new Job(this.context, this.topic.name, id);
  }

  /** Enqueues any number of jobs of one task, like `Topic.publishMany`. */
  async enqueueMany<Name extends keyof All & string>(
    task: Name,
    jobs: Iterable<{ args: Parameters<All[Name]> } & EnqueueOptions>,
  ): Promise<Job<Awaited<ReturnType<All[Name]>>>[]> {
    const messages = Array.from(jobs, ({ args, kwargs, ...options }) => {
      if (!Array.isArray(args))
        throw new TypeError(`Each job needs its arguments: enqueueMany("${task}", [{ args: [first] }])`);
      return { keepMs: this.keepMs, ...options, data: jobData(this.context.log, task, args, kwargs) };
    });
    return (await this.topic.publishMany(messages)).map(({ id }) => new Job(this.context, this.topic.name, id));
  }

  /** A call for `child`, `children` or `onFailure` of the current job. This enqueues nothing. */
  call<Name extends keyof All & string>(
    task: Name,
    args: Parameters<All[Name]>,
    options: CallOptions = {},
  ): TaskCall<Awaited<ReturnType<All[Name]>>> {
    checkOptions(options, ["kwargs", "key", "delayMs", "at", "priority", "ttlMs", "keepMs", "headers"]);
    const { kwargs, ...others } = options;
    const data = jobData(this.context.log, task, args, kwargs);
    return { topic: this.topic.name, data, options: { keepMs: this.keepMs, ...others } };
  }

  /** Creates or changes a schedule that enqueues a job repeatedly, like `Topic.schedule`. */
  async schedule<Name extends keyof All & string>(
    name: string,
    task: Name,
    args: Parameters<All[Name]>,
    { kwargs, ...options }: ScheduleOptions & Pick<EnqueueOptions, "kwargs"> = {},
  ): Promise<Date[]> {
    return await this.topic.schedule(name, jobData(this.context.log, task, args, kwargs), options);
  }

  /** Removes a schedule. False if there was none. */
  unschedule(name: string): Promise<boolean> {
    return this.topic.unschedule(name);
  }

  /**
   * Starts a worker for the functions of an object, or the methods of an instance. It needs all tasks of the topic:
   * the job of an unknown task is retried for up to 30 s, and then becomes a dead letter, unless it holds cleanups.
   */
  worker(functions: All | (string extends keyof All ? object : never), options: WorkerOptions = {}): Worker {
    if (typeof functions !== "object" || functions === null) {
      throw new TypeError("worker takes the tasks by name: worker({ resize })");
    }
    return new Worker(this.context, { topic: this.topic.name }, (message) => runTask(functions, message), options);
  }
}

function jobData(log: Logger, task: string, args: unknown[], kwargs: EnqueueOptions["kwargs"]) {
  if (!Array.isArray(args))
    throw new TypeError(`The arguments of ${task} must be an array: enqueue("${task}", [first])`);
  // JSON would turn an omitted argument into null, and the function would not use its default.
  const data = { task, args: args.slice(0, args.findLastIndex((arg) => arg !== undefined) + 1), kwargs };
  warnOfChangedFields(data, log, `the arguments of ${task}`, `A call of ${task}`);
  return data;
}

function runTask(functions: object, { data }: Message): unknown {
  const { task, args = [], kwargs = {} } = (data ?? {}) as Record<string, unknown>;
  if (typeof task !== "string" || !Array.isArray(args) || typeof kwargs !== "object" || !kwargs) {
    throw new Reject('not a job: its data is not {"task": name, "args": […], "kwargs": {…}}');
  }
  const found = findTask(functions, task);
  if (!found) {
    const names = new Set(prototypeChain(functions).flatMap((holder) => Object.getOwnPropertyNames(holder)));
    const known = [...names].filter((name) => findTask(functions, name));
    throw new UnknownTask(`unknown task ${task}: this worker has ${known.join(", ")}`);
  }
  return found.call(functions, ...(args as unknown[]), ...(Object.keys(kwargs).length > 0 ? [kwargs] : []));
}

/** An own function or a method of the object's classes. Constructors and inherited getters are not tasks. */
function findTask(functions: object, name: string): AnyFunctions[string] | undefined {
  let found: unknown;
  if (Object.hasOwn(functions, name)) found = (functions as AnyFunctions)[name];
  else if (name !== "constructor") {
    const holder = prototypeChain(functions).find((prototype) => Object.hasOwn(prototype, name));
    found = holder && Object.getOwnPropertyDescriptor(holder, name)?.value;
  }
  return typeof found === "function" ? (found as AnyFunctions[string]) : undefined;
}

/** The object and its prototypes, without Object.prototype. */
function prototypeChain(object: object): object[] {
  const prototype = Object.getPrototypeOf(object) as object | null;
  return prototype && Object.getPrototypeOf(prototype) ? [object, ...prototypeChain(prototype)] : [object];
}
