/** The lists of topics, workers and schedules, which nodes return in pages. */

import type { Schemas } from "../common/api";
import { checkOptions, checkPositiveInteger } from "../common/options";
import type { paths } from "../openapi";
import type { Transport } from "../transport/transport";
import { noteSubscriptions } from "./hints";

export const PAGE_MAX = 100;

export interface TopicsOptions {
  /** Default: "name". Each of the others puts the topic with the highest number or age first. */
  sort?: NonNullable<paths["/queues"]["get"]["parameters"]["query"]>["sort"];
  /** Default: 100. Infinity lists all. */
  max?: number;
}

export async function listTopics(
  transport: Transport,
  prefix: string,
  options: TopicsOptions,
): Promise<Schemas["ListedTopic"][]> {
  if (typeof prefix !== "string") throw new TypeError('topics takes a prefix first: topics("", { sort: "depth" })');
  checkOptions(options, ["sort", "max"]);
  const { sort, max = 100 } = options;
  if (max !== Infinity) checkPositiveInteger("max", max);
  const topics: Schemas["ListedTopic"][] = [];
  let cursor: string | undefined;
  do {
    const query = { prefix: prefix || undefined, sort, cursor, limit: String(Math.min(max - topics.length, PAGE_MAX)) };
    const page = await transport.get<Schemas["TopicList"]>("/queues", query);
    topics.push(...page.topics);
    cursor = page.cursor ?? undefined;
  } while (cursor !== undefined && topics.length < max);
  for (const { topic, subscription } of topics) {
    if (subscription) noteSubscriptions(transport.log, topic, [subscription]);
  }
  return topics;
}

export async function listWorkers(transport: Transport, topic?: string): Promise<Schemas["ListedWorker"][]> {
  const pages = await allPages<Schemas["WorkerList"]>(transport, "/workers", topic);
  return pages.flatMap(({ workers }) => workers);
}

export async function listSchedules(transport: Transport, topic: string): Promise<Schemas["Schedule"][]> {
  const pages = await allPages<Schemas["SchedulePage"]>(transport, "/schedules", topic);
  return pages.flatMap(({ schedules }) => schedules);
}

async function allPages<Page extends { next: string | null }>(
  transport: Transport,
  path: string,
  topic: string | undefined,
): Promise<Page[]> {
  const pages: Page[] = [];
  let after: string | undefined;
  do {
    const page = await transport.get<Page>(path, { topic, after, limit: String(PAGE_MAX) });
    pages.push(page);
    after = page.next ?? undefined;
  } while (after !== undefined);
  return pages;
}
