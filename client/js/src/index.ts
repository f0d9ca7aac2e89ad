/** The client of Simpul. What this file and testing.ts export is public; nothing else is. */

export type { Answer, Path, Request, Schemas } from "./api";
export type { Cache, CacheEntry, GetOptions, GetOrPutOptions, PutOptions } from "./cache";
export { Simpul, type SimpulOptions } from "./client";
export { JobFailed, Reject, Retry, SimpulError, StepFailed } from "./errors";
export type { AroundJob, BeforePublish } from "./hooks";
export type { Jsonified } from "./jsonified";
export type { LockOptions } from "./lock/acquire";
export type { AcquiredLock, Held, HeldLocks } from "./lock/hold";
export type { Log } from "./log";
export type { Job, JobStatus } from "./queue/job";
export { currentJob, type Message, type ReceivedSignal } from "./queue/message";
export type { Published, PublishOptions } from "./queue/outgoing";
export type { RetryingOptions, RetryingSteps } from "./queue/retrying";
export type { ScheduleOptions } from "./queue/schedules";
export type { WorkerEvents } from "./queue/settler";
export type { TaskCall } from "./queue/task-call";
export type { CallOptions, EnqueueOptions, Tasks } from "./queue/tasks";
export type { Redriven, RedriveOptions, SearchOptions, Topic, TopicCounts } from "./queue/topic";
export type { StopOptions, Worker, WorkerOptions } from "./queue/worker";
export type { RateLimitOptions, RateLimitVerdict } from "./rate-limit";
