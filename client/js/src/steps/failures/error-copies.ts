/** What the journal keeps of the error of a step: its classes, its message, and the fields that hold no secrets. */

import { errorSummary, fieldOf } from "../../common/error-text";
import * as ownErrors from "../../common/errors";
import { isPlain } from "../../common/json";
import { RAW_LIST_NAME, redact, REQUEST_NAME, SECRET_NAME, SECRET_TEXT, STATUS_NAME } from "./redaction";

const DEPTH_MAX = 4;
const TEXT_LENGTH_MAX = 2_000;
/** The most characters in the names and texts of all fields. A job may store hundreds of errors in its 1 MiB. */
const FIELDS_LENGTH_MAX = 4_000;
/** How much of a message is searched for secrets, and for the texts of fields. */
const MESSAGE_LENGTH_MAX = 20_000;
const VERSION = /^\d+\.\d+\.\d+[\w.+-]{0,20}$/;
/** A rebuilt error has its own, or works without them. */
const IGNORED_NAMES = ["constructor", "stack", "__proto__", "toString", "toJSON"];

/** The classes that a replay can find by their names. */
export const KNOWN_CLASSES: Record<string, { prototype: object }> = {
  Error,
  TypeError,
  RangeError,
  SyntaxError,
  ReferenceError,
  URIError,
  EvalError,
  AggregateError,
  DOMException,
  ...Object.fromEntries(Object.entries(ownErrors).filter(([, value]) => isErrorClass(value))),
};

export type Copy = { value?: string | number | boolean | null } | ObjectCopy;

export interface ObjectCopy {
  /** The names of its classes, the most specific first. */
  classes: string[];
  /** The nearest of its classes in `KNOWN_CLASSES`. Only an error has one. */
  base?: string;
  properties?: Record<string, Copy>;
  /** Of a set. */
  members?: Copy[];
  /** The marks by which a library recognizes its errors, by the keys of their symbols. */
  brands?: Record<string, string | boolean>;
  /** The own and the inherited properties that are not kept. */
  lost?: string[];
  lostInherited?: string[];
  /** Whether `instanceof` with one of its classes is false for a rebuilt value. */
  hasLostClass?: true;
}

export interface ErrorCopy extends ObjectCopy {
  /** The message. */
  text: string;
  /** A thrown value that is no object. */
  primitive?: Copy;
  /** Whether a class with its own `Symbol.hasInstance` refuses the rebuilt error. Entries of 0.19.0 lack this. */
  failsOwnInstanceCheck?: boolean;
}

/** Where a field is. The texts of the error itself, and of its lists, are the program's own unless they look secret. */
type Holder = "error" | "list of error" | "other object";

export function copyOf(thrown: unknown): ErrorCopy {
  const found = fieldOf(thrown, "message");
  const message = redact((typeof found === "string" ? found : errorSummary(thrown)).slice(0, MESSAGE_LENGTH_MAX));
  const text = message.slice(0, TEXT_LENGTH_MAX);
  if (typeof thrown === "object" && thrown !== null) {
    return { ...new Copier(message).copyObject(thrown, 0, "error"), text };
  }
  return { classes: [], text, primitive: (typeof thrown !== "string" && copyPrimitive(thrown)) || { value: text } };
}

class Copier {
  private lengthLeft = FIELDS_LENGTH_MAX;

  constructor(private readonly message: string) {}

  copyObject(value: object, depth: number, holder: Holder): ObjectCopy {
    const prototypes = prototypesOf(value);
    const copy: ObjectCopy = { classes: prototypes.map(className), base: knownBase(value) };
    if (holder === "error") {
      if (!isPlain(value) && !prototypes.every(isRecognizable)) copy.hasLostClass = true;
      if (!isOfKnownClass(copy)) copy.brands = readBrands(value, prototypes);
    }
    // Simple fields go first, so that a large object cannot displace a status code.
    const fields = readFields(value, prototypes).sort(([, left], [, right]) => rank(left) - rank(right));
    for (const [name, field] of fields) {
      this.lengthLeft -= name.length;
      if (depth === 0 && copy.base && name === "message" && typeof field === "string") continue; // it is `text`
      const kept = this.copyField(name, field, holder, depth + 1);
      if (kept) (copy.properties ??= {})[name] = kept;
      else if (name === "cause")
        continue; // every error report reads it
      else if (Object.hasOwn(value, name)) (copy.lost ??= []).push(name);
      else (copy.lostInherited ??= []).push(name);
    }
    return copy;
  }

  private copyField(name: string, field: unknown, holder: Holder, depth: number): Copy | undefined {
    if (SECRET_NAME.test(name) && field !== undefined && field !== null) return undefined;
    if (typeof field === "string") return this.copyText(name, field, holder);
    if (typeof field !== "object" || field === null) return copyPrimitive(field);
    if (name === "_zod" && holder === "error") return copyZodInternals(field);
    if (depth >= DEPTH_MAX || REQUEST_NAME.test(name) || ArrayBuffer.isView(field)) return undefined;
    // An instance deep in an error is a socket, a client or the like.
    if (depth > 1 && !isPlain(field) && !isErrorObject(field)) return undefined;
    const isOwnList = holder === "error" && !RAW_LIST_NAME.test(name);
    if (field instanceof Set && isOwnList) return this.copySet(field, depth);
    if (Object.keys(field).join("").length >= this.lengthLeft) return undefined;
    if (isErrorObject(field)) return this.copyObject(field, depth, "error");
    return this.copyObject(field, depth, Array.isArray(field) && isOwnList ? "list of error" : "other object");
  }

  private copyText(name: string, text: string, holder: Holder): Copy | undefined {
    if (text.length > Math.max(this.lengthLeft, name === "name" ? TEXT_LENGTH_MAX : 0)) return undefined;
    const redacted = redact(text);
    if (redacted !== text && name !== "message") return undefined;
    const isHarmless = (holder !== "other object" && !REQUEST_NAME.test(name)) || STATUS_NAME.test(name);
    if (!(isHarmless && !SECRET_TEXT.test(text)) && !this.message.includes(redacted)) return undefined;
    this.lengthLeft -= text.length;
    return copyPrimitive(redacted);
  }

  /** A set cannot refuse the use of one member, so it is kept whole or not at all. */
  private copySet(set: Set<unknown>, depth: number): Copy | undefined {
    const members: Copy[] = [];
    for (const member of set) {
      this.lengthLeft -= String(members.length).length; // as for the index of an array
      const copy = typeof member === "object" ? undefined : this.copyField("", member, "list of error", depth + 1);
      if (!copy || this.lengthLeft < 0) return undefined;
      members.push(copy);
    }
    return { classes: ["Set"], members };
  }
}

/** Zod decides `instanceof` by the names in `traits`. Its other internals only repeat the issues. */
function copyZodInternals({ traits, ...others }: { traits?: unknown }): Copy | undefined {
  if (!(traits instanceof Set)) return undefined;
  const members = [...traits].map((name) => ({ value: String(name) }));
  return { classes: [], properties: { traits: { classes: ["Set"], members } }, lost: Object.keys(others) };
}

/** Libraries such as gaxios and undici mark their errors with a registered symbol, whose value is true or a version. */
function readBrands(error: object, prototypes: object[]): ObjectCopy["brands"] {
  let brands: ObjectCopy["brands"];
  for (const symbol of [error, ...prototypes].flatMap((holder) => Object.getOwnPropertySymbols(holder))) {
    const key = Symbol.keyFor(symbol);
    if (key === undefined) continue;
    const value = readField(error, symbol);
    if (typeof value === "boolean" || (typeof value === "string" && VERSION.test(value))) (brands ??= {})[key] = value;
  }
  return brands;
}

function copyPrimitive(value: unknown): Copy | undefined {
  if (typeof value === "string") return { value: value.slice(0, TEXT_LENGTH_MAX) };
  const isJson = value === undefined || value === null || typeof value === "boolean" || Number.isFinite(value);
  return isJson ? { value: value as number } : undefined;
}

function rank(field: unknown): number {
  if (typeof field === "string") return Math.min(field.length, TEXT_LENGTH_MAX);
  return typeof field === "object" && field !== null ? TEXT_LENGTH_MAX + 1 : 0;
}

/** Its own properties, and those of its classes. A method, or a getter that throws, has a function as its value. */
function readFields(value: object, prototypes: object[]): [string, unknown][] {
  if (Array.isArray(value)) return Object.entries(value);
  const inherited = prototypes.filter(({ constructor }) => constructor !== DOMException);
  const names = new Set([value, ...inherited].flatMap((holder) => Object.getOwnPropertyNames(holder)));
  return [...names].filter((name) => !IGNORED_NAMES.includes(name)).map((name) => [name, readField(value, name)]);
}

function readField(value: object, key: string | symbol): unknown {
  try {
    return Reflect.get(value, key);
  } catch {
    return readField;
  }
}

/** Without Object.prototype. */
export function prototypesOf(value: object): object[] {
  const prototype = Object.getPrototypeOf(value) as object | null;
  return prototype && Object.getPrototypeOf(prototype) ? [prototype, ...prototypesOf(prototype)] : [];
}

export function className(prototype: object): string {
  return (prototype.constructor as { name?: string } | undefined)?.name ?? "";
}

function knownBase(value: object): string | undefined {
  for (const prototype of prototypesOf(value)) {
    const name = Object.keys(KNOWN_CLASSES).find((known) => KNOWN_CLASSES[known]!.prototype === prototype);
    if (name) return name;
  }
  return isErrorObject(value) ? "Error" : undefined;
}

/** Also one of another realm, such as Node's own errors in Jest. */
function isErrorObject(value: object): boolean {
  return value instanceof Error || Object.prototype.toString.call(value) === "[object Error]";
}

export function isOfKnownClass({ base = "", classes }: ObjectCopy): boolean {
  return Object.hasOwn(KNOWN_CLASSES, base) && className(KNOWN_CLASSES[base]!.prototype) === classes[0];
}

export function isKnownClass(value: unknown): boolean {
  return Object.values<unknown>(KNOWN_CLASSES).includes(value);
}

function isErrorClass(value: unknown): boolean {
  return Object.prototype.isPrototypeOf.call(Error, value as object);
}

/** Whether `instanceof` with its class works for a rebuilt error. A class that extends Error inherits the hook. */
function isRecognizable({ constructor }: object): boolean {
  return constructor === Error || constructor === DOMException || isErrorClass(constructor);
}
