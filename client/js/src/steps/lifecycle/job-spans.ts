/** The spans of a job's attempt and of its steps. */

import { errorSummary, fieldOf } from "../../common/error-text";
import { Retry, SimpulError } from "../../common/errors";
import {
  type Attributes,
  type Context,
  linksTo,
  messagingAttributes,
  type Span,
  SPAN_KINDS,
  taskAttribute,
  type Tracing,
} from "../../common/tracing";
import type { Message } from "../../tasks/message";

type Outcome = "finished" | "failed" | "postponed" | "suspended" | "cancelled";

/** How a span ends. `type` is given for the function's own `nack` or `bury`. */
interface End {
  outcome: Outcome;
  error?: unknown;
  type?: "nack" | "bury";
}

/** What the spans need of a delivery. */
export interface TracedDelivery {
  readonly message: Message;
  readonly subscription: string | undefined;
  readonly interruption: SimpulError | undefined;
  readonly suspension: { postponeMs?: number; error?: Error } | undefined;
}

const BULK_LINKS_MAX = 100;
/** The value of OpenTelemetry's `SpanStatusCode.ERROR`. */
const STATUS_ERROR = 2;
const OUTCOMES_OF_INTERRUPTIONS: Record<string, Outcome | undefined> = {
  job_cancelled: "cancelled",
  job_suspended: "suspended",
  worker_stopped: "postponed",
};

/** @internal */
export class JobSpans {
  private readonly context: Context;
  /** Taken before the job runs, because it may change its data. */
  private readonly taskAttribute: Attributes;
  /** Until it has ended. */
  private span: Span | undefined;
  /** A step that sleeps or hangs never returns, so its span ends with that of the job. */
  private readonly openSteps = new Set<Span>();
  private nack: End | undefined;

  /** `bulk` has the messages of a bulk worker's call. */
  constructor(
    private readonly tracing: Tracing,
    private readonly delivery: TracedDelivery,
    baggage: string | undefined,
    bulk: Message[] | undefined,
  ) {
    const { message, subscription } = delivery;
    this.taskAttribute = taskAttribute(message.data);
    const attributes: Attributes = {
      ...messagingAttributes(message.topic, "process", "process"),
      ...(bulk ? { "messaging.batch.message_count": bulk.length } : this.taskAttribute),
      "messaging.message.id": message.id,
      "messaging.simpul.attempt": message.attempt,
    };
    if (subscription !== undefined) attributes["messaging.destination.subscription.name"] = subscription;
    const links = (bulk ?? [message]).flatMap(({ headers }) => linksTo(headers.traceparent)).slice(0, BULK_LINKS_MAX);
    // `root`, because a framework may start the worker inside the span of a request.
    const options = { kind: SPAN_KINDS.consumer, attributes, links, root: true };
    this.context = tracing.contextWith(baggage);
    this.span = tracing.start(`process ${message.topic}`, options, this.context);
  }

  /** Runs the job's function and its hooks. */
  async run(work: () => Promise<unknown>): Promise<unknown> {
    try {
      const result = await this.tracing.within(this.span, this.context, work);
      this.endJob(this.endAfterReturn());
      return result;
    } catch (error) {
      this.end(error);
      throw error;
    }
  }

  /** Runs one call of a step's function. Its name is only an attribute, because it often contains an id. */
  async step(name: string, work: () => unknown): Promise<unknown> {
    const { tracing } = this;
    const { message } = this.delivery;
    const attributes = { ...this.taskAttribute, "messaging.message.id": message.id, "messaging.simpul.step": name };
    const context = tracing.activeContext;
    const span =
      this.span && tracing.start(`step ${message.topic}`, { kind: SPAN_KINDS.internal, attributes }, context);
    if (!span) return work();
    this.openSteps.add(span);
    try {
      const result = await tracing.within(span, context, work);
      this.endStep(span, { outcome: "finished" });
      return result;
    } catch (error) {
      this.endStep(span, this.endAfterError(error));
      throw error;
    }
  }

  /** The function has settled a message itself. In a bulk call, the first that uses an attempt decides the outcome. */
  onNack(type: "nack" | "bury", reason: string | undefined, countAttempt: boolean): void {
    if (this.nack?.outcome === "failed") return;
    this.nack = { outcome: countAttempt ? "failed" : "postponed", error: reason, type };
  }

  /** Ends the spans that are still open, as if the function had thrown `error`. */
  end(error: unknown): void {
    this.endJob(this.endAfterError(error));
  }

  private endAfterReturn(): End {
    const { suspension, interruption } = this.delivery;
    if (suspension?.error) return { outcome: "failed", error: suspension.error };
    if (suspension) return { outcome: suspension.postponeMs ? "postponed" : "suspended" };
    if (this.nack && interruption?.code === "job_cancelled") return { outcome: "cancelled" };
    return this.nack ?? { outcome: "finished" };
  }

  /** A Retry that uses an attempt may be the last one, and only the cluster knows that. */
  private endAfterError(error: unknown): End {
    const isPostponed = error instanceof Retry && !error.countAttempt;
    const ofInterruption = OUTCOMES_OF_INTERRUPTIONS[this.delivery.interruption?.code ?? ""];
    return { outcome: ofInterruption ?? (isPostponed ? "postponed" : "failed"), error };
  }

  private endJob(end: End): void {
    const { span } = this;
    this.span = undefined;
    const wasInterrupted = this.delivery.interruption !== undefined && end.outcome !== "finished";
    for (const step of [...this.openSteps]) this.endStep(step, wasInterrupted ? end : { outcome: "cancelled" });
    if (span) this.tracing.guarded(() => finish(span, end));
  }

  private endStep(span: Span, end: End): void {
    if (this.openSteps.delete(span)) this.tracing.guarded(() => finish(span, end));
  }
}

function finish(span: Span, { outcome, error, type }: End): void {
  span.setAttribute("messaging.simpul.outcome", outcome);
  if (error instanceof SimpulError) span.setAttribute("simpul.code", error.code);
  if (outcome === "failed" && type) {
    setDefaultErrorType(span, type);
    if (!span.status?.message) span.setStatus({ code: STATUS_ERROR, message: error as string | undefined });
  } else if (outcome === "failed") {
    setDefaultErrorType(span, typeOf(error));
    span.setStatus({ code: STATUS_ERROR, message: errorSummary(error) });
    span.recordException(recordable(error));
  }
  span.end();
}

/** Keeps a value that the program has set. */
function setDefaultErrorType(span: Span, type: string): void {
  if (span.attributes?.["error.type"] === undefined) span.setAttribute("error.type", type);
}

/** As in Python. Most subclasses of Error do not set their `name`. */
function typeOf(error: unknown): string {
  if (error instanceof SimpulError && error.code === "time_limit_exceeded") return "TimeLimitExceeded";
  const name = fieldOf(error, "name");
  if (typeof name !== "string") return "_OTHER";
  return (name === "Error" && (error as object).constructor?.name) || name;
}

/** A copy without the getters of the error, which may throw. */
function recordable(error: unknown): Error | string {
  const [message, stack] = [fieldOf(error, "message"), fieldOf(error, "stack")];
  if (typeof message !== "string") return errorSummary(error);
  return { name: typeOf(error), message, stack: typeof stack === "string" ? stack : undefined };
}
