/** What the journal keeps of the error of a step: its classes, its message, and the fields that hold no secrets. */

import { errorSummary, fieldOf } from "../../common/error-text";
import * as ownErrors from "../../common/errors";
import { isPlain } from "../../common/json";

const DEPTH_MAX = 4;
const TEXT_LENGTH_MAX = 2_000;
/** The most characters in the names and texts of all fields. A job may store hundreds of errors in its 1 MiB. */
const FIELDS_LENGTH_MAX = 4_000;
const SECRET_NAME = /token|secret|passw|key|auth|header|cookie|credential|signature|session|dsn/i;
/** The fields that describe a request. Its texts may be secrets under any name. */
const REQUEST_NAME = /ur[il]$|href|body|config|request|options|param|arg|sql|query|command|cmd|input|stdout|stderr/i;
/** The only texts that are kept of the objects in an error, such as an HTTP response. */
const STATUS_NAME = /^(.*code|type|status|statusText|reason|name|message)$/i;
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
}

export function copyOf(thrown: unknown): ErrorCopy {
  const message = fieldOf(thrown, "message");
  const text = (typeof message === "string" ? message : errorSummary(thrown)).slice(0, TEXT_LENGTH_MAX);
  if (typeof thrown === "object" && thrown !== null) return { ...new Copier(text).copyObject(thrown, 0), text };
  return { classes: [], text, primitive: copyPrimitive(thrown) ?? { value: text } };
}

class Copier {
  private lengthLeft = FIELDS_LENGTH_MAX;

  constructor(private readonly message: string) {}

  copyObject(value: object, depth: number): ObjectCopy {
    const prototypes = prototypesOf(value);
    const isError = depth === 0 || isErrorObject(value);
    const copy: ObjectCopy = { classes: prototypes.map(className), base: knownBase(value) };
    if (!isPlain(value) && isError && !prototypes.every(isRecognizable)) copy.hasLostClass = true;
    // Simple fields go first, so that a large object cannot displace a status code.
    const fields = readFields(value, prototypes).sort(([, left], [, right]) => rank(left) - rank(right));
    for (const [name, field] of fields) {
      this.lengthLeft -= name.length;
      if (depth === 0 && copy.base && name === "message" && typeof field === "string") continue; // it is `text`
      const kept = this.copyField(name, field, isError, depth + 1);
      if (kept) (copy.properties ??= {})[name] = kept;
      else if (name === "cause")
        continue; // every error report reads it
      else if (Object.hasOwn(value, name)) (copy.lost ??= []).push(name);
      else (copy.lostInherited ??= []).push(name);
    }
    return copy;
  }

  private copyField(name: string, field: unknown, isOfError: boolean, depth: number): Copy | undefined {
    if (SECRET_NAME.test(name) && field !== undefined && field !== null) return undefined;
    if (typeof field === "string") {
      const isSafe = (isOfError && !REQUEST_NAME.test(name)) || STATUS_NAME.test(name) || this.message.includes(field);
      if (!isSafe || field.length > Math.max(this.lengthLeft, name === "name" ? TEXT_LENGTH_MAX : 0)) return undefined;
      this.lengthLeft -= field.length;
    }
    if (typeof field !== "object" || field === null) return copyPrimitive(field);
    if (depth >= DEPTH_MAX || REQUEST_NAME.test(name) || ArrayBuffer.isView(field)) return undefined;
    // An instance deep in an error is a socket, a client or the like.
    if (depth > 1 && !isPlain(field) && !isErrorObject(field)) return undefined;
    const fits = Object.keys(field).join("").length < this.lengthLeft;
    return fits ? this.copyObject(field, depth) : undefined;
  }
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
  const read = (name: string): unknown => {
    try {
      return Reflect.get(value, name);
    } catch {
      return read;
    }
  };
  return [...names].filter((name) => !IGNORED_NAMES.includes(name)).map((name) => [name, read(name)]);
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

function isErrorClass(value: unknown): boolean {
  return Object.prototype.isPrototypeOf.call(Error, value as object);
}

/** Whether `instanceof` with its class works for a rebuilt error. A class that extends Error inherits the hook. */
function isRecognizable({ constructor }: object): boolean {
  return constructor === Error || constructor === DOMException || isErrorClass(constructor);
}
