/** The requests of one worker. They name its topic, and all end when a `stop()` with a time limit gives up. */

import type { Answer, Path, Request } from "../common/api";
import { now } from "../common/clock";
import { asSimpulError, SimpulError } from "../common/errors";
import { toJson, withMembers } from "../common/json";
import { allowManyListeners } from "../common/listeners";
import type { Logger } from "../common/log";
import type { SendOptions, Timed, Transport } from "../transport/transport";
import type { Source } from "./source";
import type { TemporarySubscription, TemporarySubscriptions } from "./temporary-subscriptions";

/** A request that fails this long after its timeout was held up by a blocked event loop, and not by the nodes. */
const BLOCKED_MS = 500;

type Fields<P extends Path> = Omit<Request<P>, keyof Source>;

export class WorkerRequests {
  readonly log: Logger;
  private readonly aborted = new AbortController();
  readonly signal: AbortSignal = this.aborted.signal;

  constructor(
    readonly transport: Transport,
    readonly source: Source,
    private readonly subscriptions?: TemporarySubscriptions,
  ) {
    this.log = transport.log;
    allowManyListeners(this.signal);
  }

  /** The worker's subscription, if this client has created it as a temporary one. */
  get temporarySubscription(): TemporarySubscription | undefined {
    return this.subscriptions?.of(this.source);
  }

  async post<P extends Path>(path: P, fields: Fields<P>, options?: SendOptions): Promise<Answer<P>> {
    return (await this.postTimed(path, fields, options)).response;
  }

  postTimed<P extends Path>(path: P, fields: Fields<P>, options?: SendOptions): Promise<Timed<Answer<P>>> {
    const request = { ...this.source, ...fields } as Request<P>;
    return this.send(options, (options) => this.transport.postTimed(path, request, options));
  }

  /** `members` are already encoded, as in `"a":1,"b":2`. */
  postMembers<P extends Path>(path: P, members: string, options?: SendOptions): Promise<Answer<P>> {
    const json = withMembers(toJson(this.source, this.log, "A topic"), members);
    return this.send(options, (options) => this.transport.postJson(path, json, options));
  }

  abort(): void {
    this.aborted.abort(new SimpulError("worker_stopped", "No node responded before the worker stopped.", ""));
  }

  /** The worker's own functions may block for longer than a timeout. That must not cost an ack or an extension. */
  private async send<Result>(
    given: SendOptions = {},
    post: (options: SendOptions) => Promise<Result>,
  ): Promise<Result> {
    for (;;) {
      const deadline = now() + (given.timeoutMs ?? Infinity);
      try {
        return await post({ signal: this.signal, idReusedForMs: Infinity, ...given });
      } catch (error) {
        if (asSimpulError(error).code !== "no_answer" || now() < deadline + BLOCKED_MS) throw error;
      }
    }
  }
}
