/** The transport of a program under a deploy check. Its code may never be deployed, so it must declare nothing. */

import type { Answer, Path, Request } from "../../common/api";
import { readTopic } from "../../queue/settings";
import { type SendOptions, Transport } from "../../transport/transport";

/** The requests that are not sent, with responses that let the program go on. */
const SKIPPED: Partial<Record<Path, object>> = {
  "/queue/configure-keys": {},
  "/queue/schedule": { next_ms: [] },
  "/queue/subscribe": {},
  "/queue/unschedule": { unscheduled: false },
  "/queue/unsubscribe": {},
};

export class CheckingTransport extends Transport {
  override async post<P extends Path>(path: P, request: Request<P>, options?: SendOptions): Promise<Answer<P>> {
    if (path === "/queue/settings") {
      // The topic's own settings also stand in for those of a subscription, which may not exist yet.
      const { topic = "default" } = request as Request<"/queue/settings">;
      const { settings } = await readTopic(this, { topic });
      return { settings } as Answer<P>;
    }
    return (SKIPPED[path] as Answer<P> | undefined) ?? (await super.post(path, request, options));
  }

  override async postJson<P extends Path>(path: P, json: string, options?: SendOptions): Promise<Answer<P>> {
    return (SKIPPED[path] as Answer<P> | undefined) ?? (await super.postJson(path, json, options));
  }
}
