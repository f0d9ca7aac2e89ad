/** The error that a replay throws in place of a stored one. No constructor of the program's classes is called. */

import { shared } from "../../common/shared";
import { className, type Copy, type ErrorCopy, KNOWN_CLASSES, type ObjectCopy, prototypesOf } from "./error-copies";

/** Called when the program may notice that an error is not the original. */
export interface Losses {
  /** It reads a property that is not kept. */
  onProperty(path: string): never;
  /** It may test for a class that the error does not have. */
  onClass(): void;
}

export function rebuiltError(copy: ErrorCopy, losses: Losses): unknown {
  const message = copy.base ? { message: { value: copy.text } } : undefined;
  return rebuilt(copy.primitive ?? { ...copy, properties: { ...message, ...copy.properties } }, losses, "error");
}

function rebuilt(copy: Copy, losses: Losses, path: string): unknown {
  if (!("classes" in copy)) return copy.value;
  const value = copy.base ? emptyError(copy, losses) : copy.classes.includes("Array") ? [] : {};
  if (copy.hasLostClass) losses.onClass();
  for (const [name, property] of Object.entries(copy.properties ?? {})) {
    const enumerable = !(copy.base && ["name", "message", "cause", "errors"].includes(name));
    const field = rebuilt(property, losses, `${path}.${name}`);
    Object.defineProperty(value, name, { value: field, writable: true, configurable: true, enumerable });
  }
  const refuse = (holder: object, name: string) =>
    Object.defineProperty(holder, name, { get: () => losses.onProperty(`${path}.${name}`), configurable: true });
  for (const name of copy.lost ?? []) if (name !== "errors") refuse(value, name); // every error report reads `errors`
  const hasStandIn = copy.base !== undefined && !isOfKnownClass(copy);
  const heir = hasStandIn ? (Object.getPrototypeOf(value) as object) : value;
  for (const name of copy.lostInherited ?? []) if (!(name in value)) refuse(heir, name);
  return value;
}

function isOfKnownClass({ base = "", classes }: ObjectCopy): boolean {
  return Object.hasOwn(KNOWN_CLASSES, base) && className(KNOWN_CLASSES[base]!.prototype) === classes[0];
}

/** An error of another class gets a stand-in for that class's prototype. */
function emptyError(copy: ObjectCopy, losses: Losses): object {
  const { base, classes, properties } = copy;
  const { prototype } = KNOWN_CLASSES[base!] ?? Error;
  const { value: message } = (properties?.message ?? {}) as { value?: string };
  const { value: name } = (properties?.name ?? {}) as { value?: string };
  const error = base === "DOMException" ? new DOMException(message, name) : new Error(message);
  if (isOfKnownClass(copy)) return Object.setPrototypeOf(error, prototype) as object;
  const namesake = Object.defineProperty(class {}, "name", { value: classes[0] });
  const constructor = { get: () => (losses.onClass(), namesake) };
  Object.setPrototypeOf(error, Object.create(prototype, { constructor }) as object);
  classesOfRebuiltErrors().set(error, classes);
  if (!Object.hasOwn(Error, Symbol.hasInstance)) losses.onClass(); // the program has frozen Error
  return error;
}

/**
 * JavaScript cannot find a class by its name. But every subclass of Error inherits this hook, and so passes itself to
 * it. It is installed when the first such error is replayed, and changes `instanceof` only for rebuilt errors.
 */
function classesOfRebuiltErrors(): WeakMap<object, string[]> {
  return shared("rebuiltErrors", () => {
    const classesOf = new WeakMap<object, string[]>();
    const previous = Error[Symbol.hasInstance];
    function hasInstance(this: ErrorConstructor, candidate: object): boolean {
      if (previous.call(this, candidate)) return true;
      const classes = classesOf.get(candidate);
      return classes !== undefined && matchClass(candidate, classes, this.prototype);
    }
    Reflect.defineProperty(Error, Symbol.hasInstance, { value: hasInstance, configurable: true });
    return classesOf;
  });
}

/** Compares the names of the class and its ancestors. An error that meets its own class gets that class's methods. */
function matchClass(error: object, classes: string[], prototype: object): boolean {
  const names = [prototype, ...prototypesOf(prototype)].map(className);
  const isMatch = classes.slice(-names.length).join() === names.join();
  if (isMatch && names.length === classes.length) Reflect.setPrototypeOf(error, prototype);
  return isMatch;
}
