/** The settings of topics: changing them, and restoring them after Redis was emptied. */

import type { Request, Schemas } from "../common/api";
import { asSimpulError } from "../common/errors";
import { newRequestId } from "../common/names";
import type { Transport } from "../transport/transport";
import type { Declaration, Declarations } from "./declarations";
import type { Source } from "./source";

export type Settings = Omit<Request<"/queue/settings">, keyof Source | "declaration">;
type Values = Record<string, unknown>;

/** The defaults that are not null. A setting with another value was chosen by somebody. */
export const DEFAULTS: Values = {
  max_deliveries: 5,
  visibility_ms: 60_000,
  overflow: "reject",
  backoff_max_ms: 3_600_000,
  backoff_jitter: 0,
  dead_retention_ms: 1_209_600_000,
  key_concurrency: 1,
  per_ms: 1_000,
  keep_finished_ms: 0,
  paused_in: false,
  paused_out: false,
} satisfies Partial<Schemas["TopicSettings"]>;

/** The settings that a topic with messages can refuse. Those of one part depend on each other. */
const REFUSABLE_PARTS: Record<string, string | undefined> = {
  key_concurrency: "keys",
  key_hold: "keys",
  max_length: "length",
  overflow: "length",
};

/** The settings that a key with queue:consume may declare. */
const CONSUMER_SETTINGS = ["rate", "key_rate", "per", "per_ms", "rate_per_s", "concurrency"];

/** @internal Changes the given settings, and returns all settings. */
export async function configure(
  transport: Transport,
  declarations: Declarations,
  source: Source,
  settings: Settings,
): Promise<Schemas["TopicSettings"]> {
  const given = givenIn(settings);
  // At the same time, so that this call is sent at once and in order with the program's other calls.
  const [applied] = await Promise.all([apply(transport, source, settings), declarations.prepare()]);
  remember(transport, declarations, source, given, false);
  return applied.settings;
}

/**
 * @internal Changes the settings that differ from their last declaration. It logs and skips what the topic's messages
 * forbid, so that a worker can consume them.
 */
export async function declare(
  transport: Transport,
  declarations: Declarations,
  source: Source,
  settings: Settings,
): Promise<void> {
  let allowed = settings;
  if (await lowersBusyTopicToOne(transport, source, settings)) {
    allowed = { ...settings, key_concurrency: undefined };
    transport.log.warn(
      `${source.topic} keeps its key_concurrency until this program restarts, because a limit of 1 could not be ` +
        "raised again while it has messages. To lower it now, call configure({ key_concurrency: 1 }).",
    );
  }
  const given = givenIn(allowed);
  if (given.length === 0) return;
  const send = (values: Values) => sendDeclaration(transport, source, values).then(() => undefined, whyInUse);
  const [refusal] = await Promise.all([send(allowed), declarations.prepare()]);
  remember(transport, declarations, source, given, true);
  if (refusal === undefined) return;
  const parts = new Map<string | undefined, Values>();
  for (const [name, value] of given) {
    parts.set(REFUSABLE_PARTS[name], { ...parts.get(REFUSABLE_PARTS[name]), [name]: value });
  }
  for (const part of parts.values()) {
    const reason = await send(part);
    if (reason === undefined) continue;
    const names = Object.keys(part).join(" and ");
    transport.log.warn(`${source.topic} keeps its ${names} until this program restarts: ${reason}`);
  }
}

/** If the key may not declare all settings, it declares its limits before it throws, so that no worker runs without. */
async function sendDeclaration(transport: Transport, source: Source, values: Values, signal?: AbortSignal) {
  try {
    const { unapplied } = await apply(transport, source, { ...values, declaration: "apply" }, signal);
    if (!unapplied) return;
    transport.log.error(
      `${source.topic} keeps the ${unapplied.join(" and ")} that an operator has chosen, although this program ` +
        "declares another value. A key needs queue:manage to change that.",
    );
  } catch (error) {
    const given = givenIn(values);
    const limits = given.filter(([name]) => CONSUMER_SETTINGS.includes(name));
    if (asSimpulError(error).code === "scope_missing" && limits.length > 0 && limits.length < given.length) {
      await sendDeclaration(transport, source, Object.fromEntries(limits), signal);
    }
    throw error;
  }
}

/** Whether this lowers `key_concurrency` to 1 where it could not be raised again, as an old process of a deploy would. */
async function lowersBusyTopicToOne(transport: Transport, source: Source, settings: Settings): Promise<boolean> {
  if (settings.key_concurrency !== 1 && settings.key_concurrency !== null) return false;
  const { settings: before, declared, ready, delayed, inflight } = await readTopic(transport, source);
  if (declared?.key_concurrency === settings.key_concurrency) return false; // so it changes nothing
  const keyHold = settings.key_hold === undefined ? before.key_hold : settings.key_hold;
  return before.key_concurrency !== 1 && ready + delayed + inflight > 0 && keyHold !== "while_running";
}

/** Throws any error but topic_in_use. */
function whyInUse(error: unknown): string {
  const { code, message } = asSimpulError(error);
  if (code !== "topic_in_use") throw error;
  return message;
}

/** Keeps settings, so that they are restored after Redis was emptied. */
function remember(
  transport: Transport,
  declarations: Declarations,
  source: Source,
  given: [string, unknown][],
  isDeclared: boolean,
): void {
  const key = settingsKey(source);
  const earlier = declarations.get(key) as DeclaredSettings | undefined;
  const values = Object.fromEntries(given);
  const declared = { ...earlier?.declared, ...(isDeclared ? values : {}) };
  declarations.set(key, new DeclaredSettings(transport, source, { ...earlier?.values, ...values }, declared));
}

/** The key under which they are declared. */
export function settingsKey({ topic, subscription }: Source): string {
  return JSON.stringify(["settings", topic, subscription]);
}

function apply(
  transport: Transport,
  source: Source,
  settings: Request<"/queue/settings">,
  signal?: AbortSignal,
): Promise<Schemas["Configured"]> {
  return transport.post("/queue/settings", { request_id: newRequestId(), ...settings, ...source }, { signal });
}

function givenIn(settings: Settings): [string, unknown][] {
  return Object.entries(settings ?? {}).filter(([name, value]) => name !== "request_id" && value !== undefined);
}

/** @internal */
export function readTopic(transport: Transport, { topic, subscription }: Source, signal?: AbortSignal) {
  return transport.get<Schemas["TopicState"]>(`/queue/${encodeURIComponent(topic)}`, { subscription }, { signal });
}

class DeclaredSettings implements Declaration {
  readonly label: string;

  constructor(
    private readonly transport: Transport,
    private readonly source: Source,
    readonly values: Values,
    /** The values that came from `declare`. They are restored as a declaration. */
    readonly declared: Values,
  ) {
    const { topic, subscription } = source;
    this.label = `the settings of ${subscription === undefined ? "" : `the subscription ${subscription} of `}${topic}`;
  }

  /** What somebody has chosen since stays. A new subscription begins with the settings of its topic. */
  async restore(signal: AbortSignal): Promise<boolean> {
    const { transport, source } = this;
    const read = async (of: Source): Promise<Values> => (await readTopic(transport, of, signal)).settings;
    const present = await read(source);
    const inherited = source.subscription === undefined ? DEFAULTS : await read({ topic: source.topic });
    const absent = Object.entries(this.values).filter(([name, value]) => {
      return (
        present[name] !== (value ?? DEFAULTS[name] ?? null) &&
        [null, DEFAULTS[name], inherited[name]].includes(present[name])
      );
    });
    if (absent.length === 0) return false;
    const declared = absent.filter(([name, value]) => this.declared[name] === value);
    const configured = absent.filter(([name, value]) => this.declared[name] !== value);
    if (declared.length > 0) await sendDeclaration(transport, source, Object.fromEntries(declared), signal);
    if (configured.length > 0) await apply(transport, source, Object.fromEntries(configured), signal);
    const restored = await read(source);
    return absent.some(([name]) => restored[name] !== present[name]);
  }
}
